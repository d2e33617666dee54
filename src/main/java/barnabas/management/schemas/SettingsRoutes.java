package barnabas.management.schemas;

import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import akka.http.javadsl.model.HttpResponse;
import barnabas.broker.schema.RegistryApi;
import barnabas.schema.Compatibility;
import barnabas.schema.EffectiveSettings;
import barnabas.schema.Mode;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRequest.DeleteConfig;
import barnabas.schema.SchemaRequest.DeleteMode;
import barnabas.schema.SchemaRequest.GetSettings;
import barnabas.schema.SchemaRequest.SetConfig;
import barnabas.schema.SchemaRequest.SetMode;
import barnabas.schema.SchemaResponse.FoundSettings;
import barnabas.schema.SubjectSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes below {@code /config} and {@code /mode}. Without a subject, they concern the global settings. */
record SettingsRoutes(RegistryApi registry, Changes changes) {
    List<Route> routes() {
        return Stream.of("", "/{subject}")
                .flatMap(subject -> Stream.of(
                        Route.of("GET /config" + subject, this::config),
                        Route.of("PUT /config" + subject, this::setConfig),
                        Route.of("DELETE /config" + subject, this::deleteConfig),
                        Route.of("GET /mode" + subject, this::mode),
                        Route.of("PUT /mode" + subject, this::setMode),
                        Route.of("DELETE /mode" + subject, this::deleteMode)))
                .toList();
    }

    private static boolean isGlobal(Call call) {
        return call.subjectOrGlobal().equals(SubjectSettings.GLOBAL);
    }

    private CompletionStage<EffectiveSettings> settings(Call call) {
        if (!isGlobal(call)) {
            call.acls().require(DESCRIBE, call.subject());
        }
        return registry.read(new GetSettings(call.subjectOrGlobal()), FoundSettings.class)
                .thenApply(FoundSettings::settings);
    }

    private static boolean needsOwnValue(Call call) {
        return !isGlobal(call) && !call.flag("defaultToGlobal");
    }

    private CompletionStage<HttpResponse> config(Call call) {
        return settings(call).thenApply(settings -> {
            if (!needsOwnValue(call)) {
                return configResponse(settings.level(), settings.normalize() ? true : null);
            }
            SubjectSettings own = settings.own();
            if (own.level() == null && own.normalize() == null) {
                throw SchemaError.SUBJECT_HAS_NO_LEVEL.because(
                        "The subject '" + call.subject() + "' has no compatibility level of its own.");
            }
            return configResponse(own.level(), own.normalize());
        });
    }

    private static HttpResponse configResponse(@Nullable Compatibility level, @Nullable Boolean normalize) {
        return RegistryJson.ok(config("compatibilityLevel", level, normalize));
    }

    /** Rule R8: the level has another name in a change than in the answer to a question. */
    private static Map<String, Object> config(
            String nameOfLevel, @Nullable Compatibility level, @Nullable Boolean normalize) {
        Map<String, Object> config = new TreeMap<>();
        if (level != null) {
            config.put(nameOfLevel, level);
        }
        if (normalize != null) {
            config.put("normalize", normalize);
        }
        return config;
    }

    private CompletionStage<HttpResponse> setConfig(Call call) {
        String subject = call.subjectOrGlobal();
        SubjectAcls acls = call.acls();
        boolean mayAlter = isGlobal(call) || acls.may(ALTER_CONFIGS, subject);
        if (isGlobal(call)) {
            acls.requireAlterConfigsOnCluster();
        } else if (!mayAlter) {
            acls.require(WRITE, subject);
        }
        SetConfig request =
                new SetConfig(subject, call.body().level(), call.body().normalize(), mayAlter);
        Map<String, Object> config = config("compatibility", request.level(), request.normalize());
        CompletionStage<FoundSettings> before =
                changes.make(call, subject, request, FoundSettings.class, found -> config);
        Predicate<FoundSettings> wasAltered = found -> request.alters(found.settings());
        return (isGlobal(call) ? before : acls.requireAfterwards(ALTER_CONFIGS, subject, before, wasAltered))
                .thenApply(found -> RegistryJson.ok(config));
    }

    private CompletionStage<HttpResponse> deleteConfig(Call call) {
        String subject = call.subjectOrGlobal();
        if (isGlobal(call)) {
            call.acls().requireAlterConfigsOnCluster();
        } else {
            call.acls().require(ALTER_CONFIGS, subject);
        }
        return changes.make(
                        call,
                        subject,
                        new DeleteConfig(subject),
                        FoundSettings.class,
                        found -> Map.of("compatibility", "default"))
                .thenApply(before -> configResponse(
                        before.settings().level(), before.settings().own().normalize()));
    }

    private CompletionStage<HttpResponse> mode(Call call) {
        return settings(call).thenApply(settings -> {
            Mode mode = needsOwnValue(call) ? settings.own().mode() : settings.mode();
            if (mode == null) {
                throw SchemaError.SUBJECT_HAS_NO_MODE.because(
                        "The subject '" + call.subject() + "' has no mode of its own.");
            }
            return modeResponse(mode);
        });
    }

    private static HttpResponse modeResponse(Mode mode) {
        return RegistryJson.ok(Map.of("mode", mode));
    }

    /** The field {@code maxId} is this registry's own. An import ends with it (rule R20). */
    private CompletionStage<HttpResponse> setMode(Call call) {
        call.acls().requireAlterConfigsOnCluster();
        String subject = call.subjectOrGlobal();
        Mode mode = call.body().mode();
        int highestId = Objects.requireNonNullElse(call.body().positive("maxId", SchemaError.INVALID_MODE), 0);
        SetMode request = new SetMode(subject, mode, call.flag("force"), highestId);
        return changes.make(call, subject, request, FoundSettings.class, found -> Map.of("mode", mode))
                .thenApply(before -> modeResponse(mode));
    }

    private CompletionStage<HttpResponse> deleteMode(Call call) {
        call.acls().requireAlterConfigsOnCluster();
        String subject = call.subjectOrGlobal();
        return changes.make(
                        call, subject, new DeleteMode(subject), FoundSettings.class, found -> Map.of("mode", "default"))
                .thenApply(before -> modeResponse(
                        Objects.requireNonNullElse(before.settings().own().mode(), Mode.READWRITE)));
    }
}
