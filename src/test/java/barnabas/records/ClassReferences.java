package barnabas.records;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The classes and members that a class file refers to, from its constant pool (JVMS 4.4). */
record ClassReferences(List<String> classes, List<Member> members) {
    private static final int UTF8 = 1;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;

    record Member(String owner, String name, String descriptor) {
        /** Links the member as the JVM would for this caller, and throws if that fails. */
        void link(Class<?> caller) throws ReflectiveOperationException {
            ClassLoader loader = caller.getClassLoader();
            Class<?> type = Class.forName(owner, false, loader);
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(caller, MethodHandles.lookup());
            if (!descriptor.startsWith("(")) {
                Class<?> value = MethodType.fromMethodDescriptorString("()" + descriptor, loader)
                        .returnType();
                if (type.getField(name).getType() != value) {
                    throw new NoSuchFieldException(name);
                }
                return;
            }
            MethodType signature = MethodType.fromMethodDescriptorString(descriptor, loader);
            if (name.equals("<init>")) {
                lookup.findConstructor(type, signature);
                return;
            }
            try {
                lookup.findVirtual(type, name, signature);
            } catch (IllegalAccessException isStatic) {
                lookup.findStatic(type, name, signature);
            }
        }
    }

    private record Entry(int tag, int first, int second, String text) {}

    static ClassReferences of(Path classFile) throws IOException {
        List<Entry> pool = pool(classFile);
        List<String> classes = new ArrayList<>();
        List<Member> members = new ArrayList<>();
        for (Entry entry : pool) {
            if (entry.tag == CLASS) {
                classes.add(className(pool, entry));
            } else if (entry.tag >= FIELD && entry.tag <= INTERFACE_METHOD) {
                Entry nameAndType = pool.get(entry.second);
                members.add(new Member(
                        className(pool, pool.get(entry.first)),
                        pool.get(nameAndType.first).text,
                        pool.get(nameAndType.second).text));
            }
        }
        return new ClassReferences(classes, members);
    }

    private static String className(List<Entry> pool, Entry entry) {
        return pool.get(entry.first).text.replace('/', '.');
    }

    private static List<Entry> pool(Path classFile) throws IOException {
        Entry unused = new Entry(0, 0, 0, "");
        List<Entry> pool = new ArrayList<>(List.of(unused));
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(classFile)))) {
            in.readLong(); // magic and version
            int size = in.readUnsignedShort();
            while (pool.size() < size) {
                int tag = in.readUnsignedByte();
                switch (tag) {
                    case UTF8 -> pool.add(new Entry(tag, 0, 0, in.readUTF()));
                    case 5, 6 -> { // A long or a double takes two places.
                        in.readLong();
                        pool.addAll(List.of(unused, unused));
                    }
                    case CLASS, 8, 16 -> pool.add(new Entry(tag, in.readUnsignedShort(), 0, ""));
                    case 15 -> pool.add(new Entry(tag, in.readUnsignedByte(), in.readUnsignedShort(), ""));
                    default -> pool.add(new Entry(tag, in.readUnsignedShort(), in.readUnsignedShort(), ""));
                }
            }
        }
        return pool;
    }
}
