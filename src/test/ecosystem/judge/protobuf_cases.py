"""Generates Protobuf files and their records. `protoc` compiles them."""

import itertools
import pathlib
import subprocess
import sys
import tempfile
from random import Random

from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory
from google.protobuf.descriptor import FieldDescriptor
from google.protobuf.message import Message

import cases

PREFIX = pathlib.Path(sys.prefix)
KEYS = ["int32", "int64", "uint32", "uint64", "sint32", "sint64", "fixed32", "fixed64", "sfixed32", "sfixed64", "bool", "string"]
SCALARS = KEYS + ["float", "double", "bytes"]
WELL_KNOWN = {
    "Timestamp": "timestamp", "Duration": "duration", "Any": "any", "Struct": "struct", "Value": "struct", "ListValue": "struct",
    "FieldMask": "field_mask", "Empty": "empty", "Int64Value": "wrappers", "UInt64Value": "wrappers", "FloatValue": "wrappers",
    "DoubleValue": "wrappers", "StringValue": "wrappers", "BytesValue": "wrappers", "BoolValue": "wrappers"}
DEFAULTS = {"int32": "-0x10", "uint64": "017", "double": "1e+6", "float": "-inf", "string": r'"\303\241\n" "b"', "bytes": r'"\0\377"',
            "bool": "true"}
RANGES = {
    FieldDescriptor.CPPTYPE_INT32: (-(2**31), 2**31 - 1), FieldDescriptor.CPPTYPE_INT64: (-(2**63), 2**63 - 1),
    FieldDescriptor.CPPTYPE_UINT32: (0, 2**32 - 1), FieldDescriptor.CPPTYPE_UINT64: (0, 2**64 - 1)}


class File:
    """The text of one file."""

    def __init__(self, random: Random, name: str, package: str, imported: "File | None"):
        self.random = random
        self.name = name
        self.is_proto2 = random.random() < 0.4
        self.imports = {imported.name} if imported else set()
        self.messages: list[str] = []
        self.extendable: list[str] = []
        self.numbers = itertools.count(1)
        self.types: list[str] = list(imported.messages) if imported else []
        self.has_option = random.random() < 0.3
        scope = "." + package if package else ""
        body = "".join(self.message(scope, 0) for _ in range(random.randint(1, 3)))
        body += "".join(f"extend {name} {{ optional {random.choice(SCALARS)} more_{next(self.numbers)} = 100; }}\n"
                        for name in self.extendable)
        if self.has_option:
            self.imports.add("google/protobuf/descriptor.proto")
            number = 50_001 if imported else 50_002
            body += f"extend google.protobuf.FieldOptions {{ optional string unit = {number}; }}\n"
        self.text = (f'syntax = "proto{2 if self.is_proto2 else 3}";\n' + (f"package {package};\n" if package else "")
                     + "".join(f'import "{each}";\n' for each in sorted(self.imports)) + body)

    def message(self, scope: str, depth: int) -> str:
        random = self.random
        name = f"M{next(self.numbers)}"
        full_name = f"{scope}.{name}"
        self.messages.append(full_name)
        self.types.append(full_name)
        numbers = iter(random.sample([1, 2, 3, 4, 5, 15, 16, 17, 99, 2047, 2048, 18999, 20000, 2**29 - 1], 14))
        parts = [self.enumeration(full_name)] if random.random() < 0.5 else []
        parts += [self.message(full_name, depth + 1) for _ in range(random.randrange(3 - depth))]
        parts += [self.field(next(numbers), False) for _ in range(random.randint(0 if depth else 1, 6))]
        if random.random() < 0.3:
            parts.append(f"oneof choice {{ {self.field(next(numbers), True)} {self.field(next(numbers), True)} }}")
        if self.is_proto2 and random.random() < 0.3:
            parts.append("extensions 100 to 199;")
            self.extendable.append(full_name)
        if random.random() < 0.2:
            parts.append('reserved 300 to 310; reserved "gone";')
        random.shuffle(parts)
        return f"message {name} {{\n" + "\n".join(parts) + "\n}\n"

    def enumeration(self, scope: str) -> str:
        name = f"E{next(self.numbers)}"
        self.types.append(f"{scope}.{name}")
        alias = f"option allow_alias = true; {name}_SAME = 5;" if self.random.random() < 0.3 else ""
        return f"enum {name} {{ {name}_NONE = 0; {name}_FIVE = 5; {name}_LOW = -2147483648; {alias} }}"

    def field(self, number: int, is_in_oneof: bool) -> str:
        random = self.random
        kind = random.choice([random.choice(SCALARS)] * 3 + [random.choice(self.types)] * 2 + [random.choice(list(WELL_KNOWN))])
        if kind in WELL_KNOWN:
            self.imports.add(f"google/protobuf/{WELL_KNOWN[kind]}.proto")
            kind = ".google.protobuf." + kind
        name = random.choice(["f", "order_id", "camelCase", "_x", "UPPER_"]) + str(next(self.numbers))
        labels = ["optional", "repeated", "map", "required" if self.is_proto2 and kind in SCALARS else "optional"]
        label = "" if is_in_oneof else random.choice(labels + ([] if self.is_proto2 else [""] * 3))
        options = []
        if label == "repeated" and kind in KEYS[:-1] and random.random() < 0.5:
            options.append(f"packed = {str(self.is_proto2).lower()}")
        if label == "optional" and self.is_proto2 and kind in DEFAULTS and random.random() < 0.5:
            options.append(f"default = {DEFAULTS[kind]}")
        if random.random() < 0.1:
            options.append(f'json_name = "json {name}"')
        if self.has_option and random.random() < 0.2:
            options.append('(unit) = "€"')
        declared = f"map<{random.choice(KEYS)}, {kind}>" if label == "map" else f"{label} {kind}"
        comment = random.choice(["", "", "/* first */ ", "// first\n"])
        return f"{comment}{declared} {name} = {number}" + (f" [{', '.join(options)}];" if options else ";")


class Filler:
    """Fills one record, and notes what Barnabas may refuse in it."""

    def __init__(self, random: Random, classes: list[type[Message]], is_plain: bool):
        self.random = random
        self.classes = classes
        self.is_plain = is_plain
        self.excuses: list[str] = []

    def fill(self, message: Message, depth: int) -> Message:
        random = self.random
        described = message.DESCRIPTOR
        message.SetInParent()
        match described.full_name.removeprefix("google.protobuf."):
            case "Timestamp":
                message.seconds, message.nanos = cases.integer(random, -62135596800, 253402300799), cases.integer(random, 0, 10**9 - 1)
            case "Duration":
                sign = random.choice([1, -1])
                message.seconds = sign * cases.integer(random, 0, 315576000000)
                message.nanos = sign * cases.integer(random, 0, 10**9 - 1)
            case "FieldMask":
                message.paths.extend(random.sample(["a", "order_id", "to.city"], random.randrange(3)))
            case "Any":
                if depth < 3:
                    message.Pack(self.fill(random.choice(self.classes)(), depth + 1), deterministic=True)
            case "Value":
                json_format.ParseDict(random.choice([None, 1.5, -0.0, 2.0**60, True, cases.text(random), [[1], []], {"a": None}]), message)
            case _:
                extensions = [] if self.is_plain else described.file.pool.FindAllExtensions(described)
                for field in list(described.fields) + list(extensions):
                    if field.is_required or (depth < 3 and random.random() < 0.6):
                        self.set(message, field, depth)
        return message

    def set(self, message: Message, field: FieldDescriptor, depth: int) -> None:
        count = self.random.randrange(3)
        if field.is_extension:
            message.Extensions[field] = self.scalar(field)
            self.excuses += [field.full_name, f"number {field.number}, which is an extension"]
        elif field.message_type and field.message_type.GetOptions().map_entry:
            key, value = field.message_type.fields
            for _ in range(count):
                if value.message_type:
                    self.fill(getattr(message, field.name)[self.scalar(key)], depth + 1)
                else:
                    getattr(message, field.name)[self.scalar(key)] = self.scalar(value)
        elif field.is_repeated and field.message_type:
            for _ in range(count):
                self.fill(getattr(message, field.name).add(), depth + 1)
        elif field.is_repeated:
            getattr(message, field.name).extend(self.scalar(field) for _ in range(count))
        elif field.message_type:
            self.fill(getattr(message, field.name), depth + 1)
        else:
            setattr(message, field.name, self.scalar(field))

    def scalar(self, field: FieldDescriptor) -> object:
        random = self.random
        if field.cpp_type in RANGES:
            return cases.integer(random, *RANGES[field.cpp_type])
        if field.type in (field.TYPE_FLOAT, field.TYPE_DOUBLE):
            return cases.real(random, "f" if field.type == field.TYPE_FLOAT else "d")
        if field.type == field.TYPE_ENUM:
            return random.choice(list(field.enum_type.values_by_number) + ([] if field.enum_type.is_closed else [7]))
        if field.type == field.TYPE_BOOL:
            return random.random() < 0.5
        return cases.text(random) if field.type == field.TYPE_STRING else random.randbytes(random.randrange(5))


def compile_files(files: list[File]) -> descriptor_pool.DescriptorPool:
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for file in files:
            (folder / file.name).write_text(file.text, encoding="utf-8")
        compiled = subprocess.run([PREFIX / "bin/protoc", f"-I{folder}", f"-I{PREFIX}/include", "--include_imports", f"-o{folder}/all",
                                   files[-1].name], capture_output=True)
        assert compiled.returncode == 0, compiled.stderr
        pool = descriptor_pool.DescriptorPool()
        for file in descriptor_pb2.FileDescriptorSet.FromString((folder / "all").read_bytes()).file:
            pool.Add(file)
        return pool


def generate(random: Random, seed: int, registry, context, register) -> cases.Case:
    imported = File(random, f"imported-{seed}.proto", "other.v1", None) if random.random() < 0.5 else None
    main = File(random, f"main-{seed}.proto", random.choice(["", "shop", "shop.v2"]), imported)
    files = [imported, main] if imported else [main]
    pool = compile_files(files)
    classes = [message_factory.GetMessageClass(pool.FindMessageTypeByName(name[1:])) for name in main.messages]
    chosen = random.choice([classes[0], random.choice(classes)])
    # The serializer takes the name of an imported file as its subject.
    references = [
        {"name": file.name, "subject": register(file.name, {"schemaType": "PROTOBUF", "schema": file.text}, file.name), "version": 1}
        for file in files[:-1]]
    serializer = ProtobufSerializer(chosen, registry)
    deserializer = ProtobufDeserializer(chosen, schema_registry_client=registry)

    def content(message: Message) -> str:
        """Unlike the bytes, this does not depend on the order of a map within an Any."""
        return json_format.MessageToJson(message, descriptor_pool=pool, sort_keys=True)

    def record(is_plain: bool) -> cases.Record:
        filler = Filler(random, classes, is_plain)
        message = filler.fill(chosen(), 0)
        written = json_format.MessageToJson(message, preserving_proto_field_name=random.random() < 0.5, descriptor_pool=pool,
                                            use_integers_for_enums=random.random() < 0.2, indent=None)
        return cases.Record(
            message,
            written,
            lambda decoded: content(json_format.Parse(cases.dumps(decoded), chosen(), descriptor_pool=pool)) == content(message),
            filler.excuses)

    body = {"schemaType": "PROTOBUF", "schema": main.text, "references": references}
    return cases.Case(
        body,
        body | {"schema": "// Another description.\n" + main.text.replace("first", "other")},
        [record(number == 0) for number in range(4)],
        lambda message: serializer(message, context),
        lambda ours, theirs: content(deserializer(ours, context)) == content(deserializer(theirs, context))
        and prefix(ours) == prefix(theirs),
        chosen.DESCRIPTOR.full_name)


def prefix(record: bytes) -> bytes:
    """The id and the position of the message, which the deserializer does not compare with its class."""
    return record[:6 + record[5] // 2]
