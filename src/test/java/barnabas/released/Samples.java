package barnabas.released;

import akka.actor.typed.ActorRef;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Creates sample values of any record type. A component has several possible values if it may be null, if its type is
 * an enum of ours, or if its type is a sealed interface. Each possible value occurs in at least one sample.
 */
final class Samples {
    static final String TEXT = "free text";

    /** The samples of types that this class cannot build by itself, or that have too many values. */
    private final Map<Type, List<?>> given = new HashMap<>();

    Samples() {
        List.of(int.class, Integer.class).forEach(type -> given.put(type, List.of(7)));
        List.of(long.class, Long.class).forEach(type -> given.put(type, List.of(1L << 40)));
        List.of(double.class, Double.class).forEach(type -> given.put(type, List.of(2.5)));
        List.of(boolean.class, Boolean.class).forEach(type -> given.put(type, List.of(true)));
        given.put(String.class, List.of(TEXT));
        given.put(Duration.class, List.of(Duration.ofMillis(1500)));
        Uuid id = new Uuid(1, 2);
        given.put(Uuid.class, List.of(id));
        given.put(UUID.class, List.of(new UUID(1, 2)));
        given.put(ByteBuffer.class, List.of(ByteBuffer.wrap(new byte[] {1, 2})));
        given.put(Errors.class, List.of(Errors.NOT_CONTROLLER));
        BrokerId one = new BrokerId(1);
        BrokerId two = new BrokerId(2);
        List<BrokerId> both = List.of(two, one);
        PartitionImage unmoved = new PartitionImage(4, both, List.of(id, id));
        given.put(
                PartitionImage.class,
                List.of(
                        new PartitionImage(4, both),
                        unmoved,
                        new PartitionImage(4, both, unmoved.founders(), List.of(two), List.of(one), 5)));
    }

    /** @param asker the value of each component that is an actor */
    Samples(ActorRef<?> asker) {
        this();
        given.put(ActorRef.class, List.of(asker));
    }

    /** Returns the type itself if it is a record, or all records that a sealed interface permits. */
    static Stream<Class<?>> records(Class<?> type) {
        if (type.isRecord()) {
            return Stream.of(type);
        }
        Class<?>[] permitted = type.getPermittedSubclasses();
        if (permitted == null) {
            throw new IllegalArgumentException(type + " is neither a record nor a sealed interface");
        }
        return Arrays.stream(permitted).flatMap(Samples::records);
    }

    List<?> of(Class<?> type) {
        List<?> known = given.get(type);
        if (known != null) {
            return known;
        }
        return type.isEnum()
                ? List.of(type.getEnumConstants())
                : records(type).flatMap(kind -> values(kind).stream()).toList();
    }

    private List<?> values(Class<?> kind) {
        List<List<?>> components = Arrays.stream(kind.getRecordComponents())
                .<List<?>>map(this::values)
                .toList();
        int count = components.stream().mapToInt(List::size).max().orElse(1);
        List<Object> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = i;
            values.add(create(
                    kind,
                    components.stream()
                            .map(component -> component.get(number % component.size()))
                            .toArray()));
        }
        return values;
    }

    private List<?> values(RecordComponent component) {
        AnnotatedType type = component.getAnnotatedType();
        List<@Nullable Object> values = new ArrayList<>(values(type));
        if (type.isAnnotationPresent(Nullable.class)) {
            values.add(null);
        }
        return values;
    }

    private List<?> values(AnnotatedType annotated) {
        if (!(annotated instanceof AnnotatedParameterizedType generic)) {
            return of((Class<?>) annotated.getType());
        }
        Type raw = ((ParameterizedType) annotated.getType()).getRawType();
        AnnotatedType[] of = generic.getAnnotatedActualTypeArguments();
        if (raw == List.class) {
            return List.of(values(of[0]));
        } else if (raw == Map.class) {
            // One entry each: the order of more is not the same in another process.
            Object key = values(of[0]).get(0);
            return values(of[1]).stream()
                    .map(value -> Collections.singletonMap(key, value))
                    .toList();
        }
        return of((Class<?>) raw);
    }

    private static Object create(Class<?> kind, @Nullable Object[] values) {
        Class<?>[] types = Arrays.stream(kind.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            Constructor<?> constructor = kind.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("no sample of " + kind, e);
        }
    }
}
