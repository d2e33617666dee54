package barnabas.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;

/**
 * Completes the descriptor of a text after its first linking, as {@code protoc} does. Types get their kinds and their full
 * names, which clients in other languages need, and options are interpreted.
 */
record ProtobufLinker(ProtobufOptions options) {
    FileDescriptorProto complete(FileDescriptor file) {
        FileDescriptorProto.Builder proto = file.toProto().toBuilder();
        file.getMessageTypes().forEach(message -> proto.setMessageType(message.getIndex(), message(message)));
        file.getEnumTypes().forEach(type -> proto.setEnumType(type.getIndex(), enumeration(type)));
        file.getExtensions().forEach(field -> proto.setExtension(field.getIndex(), field(field)));
        file.getServices().forEach(service -> proto.setService(service.getIndex(), service(service)));
        return options.interpretIn(proto, file.getPackage()).build();
    }

    private DescriptorProto.Builder message(Descriptor message) {
        DescriptorProto.Builder proto = message.toProto().toBuilder();
        message.getNestedTypes().forEach(nested -> proto.setNestedType(nested.getIndex(), message(nested)));
        message.getEnumTypes().forEach(type -> proto.setEnumType(type.getIndex(), enumeration(type)));
        message.getFields().forEach(field -> proto.setField(field.getIndex(), field(field)));
        message.getExtensions().forEach(field -> proto.setExtension(field.getIndex(), field(field)));
        proto.getOneofDeclBuilderList().forEach(oneof -> options.interpretIn(oneof, message.getFullName()));
        return options.interpretIn(proto, message.getFullName());
    }

    private FieldDescriptorProto.Builder field(FieldDescriptor field) {
        FieldDescriptorProto.Builder proto =
                field.toProto().toBuilder().setType(field.getType().toProto());
        if (proto.hasTypeName()) {
            proto.setTypeName(ProtobufPrinter.nameOfType(field));
        }
        if (field.isExtension()) {
            proto.setExtendee("." + field.getContainingType().getFullName());
        }
        return options.interpretIn(proto, field.getFullName());
    }

    private EnumDescriptorProto.Builder enumeration(EnumDescriptor type) {
        EnumDescriptorProto.Builder proto = type.toProto().toBuilder();
        proto.getValueBuilderList().forEach(value -> options.interpretIn(value, type.getFullName()));
        return options.interpretIn(proto, type.getFullName());
    }

    private ServiceDescriptorProto.Builder service(ServiceDescriptor service) {
        ServiceDescriptorProto.Builder proto = service.toProto().toBuilder();
        for (MethodDescriptor method : service.getMethods()) {
            options.interpretIn(proto.getMethodBuilder(method.getIndex()), service.getFullName())
                    .setInputType("." + method.getInputType().getFullName())
                    .setOutputType("." + method.getOutputType().getFullName());
        }
        return options.interpretIn(proto, service.getFullName());
    }
}
