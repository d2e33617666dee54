package barnabas.records;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The classes and members that a class file refers to, from its constant pool (JVMS 4.4). */
record ClassReferences(List<String> classes, List<Member> members) {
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

    static ClassReferences of(Path classFile) throws IOException {
        List<String> classes = new ArrayList<>();
        List<Member> members = new ArrayList<>();
        for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
            switch (entry) {
                case ClassEntry type -> classes.add(className(type));
                case MemberRefEntry member ->
                    members.add(new Member(
                            className(member.owner()),
                            member.name().stringValue(),
                            member.type().stringValue()));
                default -> {}
            }
        }
        return new ClassReferences(classes, members);
    }

    private static String className(ClassEntry type) {
        return type.asInternalName().replace('/', '.');
    }
}
