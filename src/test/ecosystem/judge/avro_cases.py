"""Generates Avro schemas and their records."""

import json
import math
import uuid
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from random import Random

from confluent_kafka.schema_registry import Schema, SchemaReference
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer

import cases

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
FIRST_SECOND, LAST_SECOND = -62135596800, 253402300799
NAMES = ["a", "b", "type", "string", "map", "value", "_x"]
KINDS = ["null", "boolean", "int", "long", "float", "double", "string", "bytes", "enum", "fixed", "date", "timestamp", "clock", "uuid",
         "decimal", "unknown", "array", "map", "union", "record", "named"]


@dataclass
class Value:
    native: object
    json: object
    #: Whether decoded JSON means this value, where that can be written in several ways.
    matches: Callable[[object], bool] | None = None

    def is_decoded_as(self, decoded: object) -> bool:
        return self.matches(decoded) if self.matches else type(decoded) is type(self.json) and decoded == self.json


@dataclass
class Type:
    schema: object
    #: The name of its branch in a union.
    name: str
    value: Callable[[], Value]
    #: Whether its JSON is also the form of a default.
    has_plain_json: bool = False


def same(value: object) -> Value:
    return Value(value, value)


def members(native: dict, given: dict[str, Value], omitted: frozenset[str] = frozenset()) -> Value:
    return Value(
        native,
        {key: each.json for key, each in given.items() if key not in omitted},
        lambda decoded: isinstance(decoded, dict) and list(decoded) == list(given)
        and all(each.is_decoded_as(decoded[key]) for key, each in given.items()))


class Generator:
    def __init__(self, random: Random, register: Callable[[str, dict], None]):
        self.random = random
        self.register = register
        self.named: list[Type] = []
        self.references: list[dict] = []
        self.count = 0
        self.has_decimal = False

    def type(self, depth: int, kind: str | None = None) -> Type:
        kinds = KINDS[:-5] if depth > 3 else KINDS + KINDS[-5:] * 3
        return getattr(self, "of_" + (kind or self.random.choice(kinds)))(depth + 1)

    def primitive(self, name: str, value: Callable[[], Value]) -> Type:
        return Type(self.random.choice([name, {"type": name}]), name, value, name not in ("float", "double"))

    def of_null(self, _: int) -> Type:
        return Type("null", "null", lambda: same(None), True)

    def of_boolean(self, _: int) -> Type:
        return self.primitive("boolean", lambda: same(self.random.random() < 0.5))

    def of_int(self, _: int) -> Type:
        return self.primitive("int", lambda: same(cases.integer(self.random, -(2**31), 2**31 - 1)))

    def of_long(self, _: int) -> Type:
        return self.primitive("long", lambda: same(cases.integer(self.random, -(2**63), 2**63 - 1)))

    def of_float(self, _: int) -> Type:
        return self.primitive("float", lambda: self.real("f"))

    def of_double(self, _: int) -> Type:
        return self.primitive("double", lambda: self.real("d"))

    def real(self, code: str) -> Value:
        number = cases.real(self.random, code)
        if not math.isfinite(number):
            return Value(number, json.dumps(number))
        # JavaScript and jq write no point in a whole number.
        written = Decimal(repr(number).removesuffix(".0")) if self.random.random() < 0.5 else number
        return Value(number, written, lambda decoded: repr(cases.rounded(float(decoded), code)) == repr(number))

    def of_string(self, _: int) -> Type:
        return self.primitive("string", lambda: same(cases.text(self.random)))

    def of_bytes(self, _: int) -> Type:
        return self.primitive("bytes", lambda: self.bytes(self.random.randrange(5)))

    def bytes(self, size: int) -> Value:
        data = self.random.randbytes(size)
        return Value(data, data.decode("latin-1"))

    def define(self, kind: str, value: Callable[[], Value], **attributes: object) -> Type:
        self.count += 1
        name = f"{self.random.choice(['shop', 'shop.v2'])}.T{self.count}"
        space, _, short = name.rpartition(".")
        naming = self.random.choice([{"name": name}, {"name": short, "namespace": space}])
        return Type({"type": kind} | naming | attributes, name, value, kind == "enum")

    def remember(self, defined: Type) -> Type:
        self.named.append(Type(defined.name, defined.name, defined.value, defined.has_plain_json))
        return defined

    def of_named(self, depth: int) -> Type:
        """Uses a name again, or that of another subject."""
        if self.named and self.random.random() < 0.6:
            return self.random.choice(self.named)
        other = Generator(self.random, self.register)
        other.count = self.count
        defined = other.type(depth + 1, self.random.choice(["record", "enum", "fixed"]))
        self.count, self.has_decimal = other.count, self.has_decimal or other.has_decimal
        subject = self.register(defined.name, {"schema": json.dumps(defined.schema), "references": other.references})
        self.references.append({"name": defined.name, "subject": subject, "version": 1})
        self.remember(defined)
        return self.named[-1]

    def of_enum(self, _: int) -> Type:
        symbols = self.random.sample(["A", "b", "NaN", "null", "_"], self.random.randint(1, 4))
        return self.remember(self.define("enum", lambda: same(self.random.choice(symbols)), symbols=symbols))

    def of_fixed(self, _: int) -> Type:
        size = self.random.choice([1, 3, 12])
        logical = {"logicalType": "duration"} if size == 12 else {}
        return self.remember(self.define("fixed", lambda: self.bytes(size), size=size, **logical))

    def of_date(self, _: int) -> Type:
        def value() -> Value:
            day = date.fromordinal(cases.integer(self.random, 1, date.max.toordinal()))
            return Value(day, day.isoformat())

        return Type({"type": "int", "logicalType": "date"}, "int", value)

    def of_timestamp(self, _: int) -> Type:
        unit, digits = self.random.choice([("millis", 3), ("micros", 6), ("nanos", 9)])

        def value() -> Value:
            bounds = (-(2**63), 2**63 - 1) if unit == "nanos" else (FIRST_SECOND * 10**digits, LAST_SECOND * 10**digits)
            ticks = cases.integer(self.random, *bounds)
            seconds, rest = divmod(ticks, 10**digits)
            whole = EPOCH + timedelta(seconds=seconds)
            written = f"{whole.replace(tzinfo=None).isoformat()}.{rest:0{digits}}"
            # fastavro does not know nanoseconds, and takes their number.
            native = ticks if unit == "nanos" else whole + timedelta(microseconds=rest * 10 ** (6 - digits))
            return Value(native, written + self.random.choice(["Z", "+00:00"]),
                         lambda decoded: decoded.endswith("Z") and written.startswith(decoded[:-1])
                         and not written[len(decoded) - 1:].strip(".0"))

        return Type({"type": "long", "logicalType": "timestamp-" + unit}, "long", value)

    def of_clock(self, _: int) -> Type:
        """The times without a zone are numbers in the JSON."""
        base, logical = self.random.choice([("int", "time-millis"), ("long", "time-micros"), ("long", "local-timestamp-millis")])
        return Type({"type": base, "logicalType": logical}, base, lambda: same(self.random.randrange(86_400_000)), True)

    def of_uuid(self, _: int) -> Type:
        def value() -> Value:
            made = uuid.UUID(int=self.random.getrandbits(128))
            return Value(made, str(made))

        return Type({"type": "string", "logicalType": "uuid"}, "string", value, True)

    def of_decimal(self, depth: int) -> Type:
        precision = self.random.choice([1, 4, 18, 38])
        scale = self.random.randint(0, precision)
        logical = {"logicalType": "decimal", "precision": precision, "scale": scale}
        is_fixed = self.random.random() < 0.5
        self.has_decimal = True

        def value() -> Value:
            digits = cases.integer(self.random, 1 - 10**precision, 10**precision - 1)
            number = Decimal(f"{digits}e-{scale}")
            # Confluent's serializer takes only bytes for a record that is nothing else.
            native = digits.to_bytes(17, signed=True) if depth == 1 and not is_fixed else number
            return Value(native, number, lambda decoded: not isinstance(decoded, str) and decoded == number)

        if is_fixed:
            return self.remember(self.define("fixed", value, size=16, **logical))
        return Type({"type": "bytes"} | logical, "bytes", value)

    def of_unknown(self, _: int) -> Type:
        """As Kafka Connect writes it. A logical type that Avro does not have is ignored."""
        schema = {"type": "long", "logicalType": "io.debezium.time.MicroTime", "connect.version": 1}
        return Type(schema, "long", self.of_long(0).value, True)

    def of_array(self, depth: int) -> Type:
        items = self.type(depth)

        def value() -> Value:
            values = [items.value() for _ in range(self.random.randrange(3))]
            return Value([each.native for each in values], [each.json for each in values],
                         lambda decoded: isinstance(decoded, list) and len(decoded) == len(values)
                         and all(each.is_decoded_as(item) for each, item in zip(values, decoded)))

        return Type({"type": "array", "items": items.schema}, "array", value, items.has_plain_json)

    def of_map(self, depth: int) -> Type:
        values = self.type(depth)

        def value() -> Value:
            given = {key: values.value() for key in self.random.sample(NAMES + cases.TEXTS, self.random.randrange(3))}
            return members({key: each.native for key, each in given.items()}, given)

        return Type({"type": "map", "values": values.schema}, "map", value, values.has_plain_json)

    def of_union(self, depth: int) -> Type:
        branches = {"null": self.of_null(depth)} if self.random.random() < 0.7 else {}
        kinds = [kind for kind in KINDS if kind != "union" and (depth <= 3 or kind not in KINDS[-5:])]
        for kind in self.random.sample(kinds, self.random.choice([1, 1, 2, 4])):
            branch = self.type(depth, kind)
            branches.setdefault(branch.name, branch)
        return self.union(list(branches.values()))

    def union(self, branches: list[Type], choose: Callable[[list[Type]], Type] | None = None) -> Type:
        names_its_branch = sum(each.name != "null" for each in branches) > 1

        def value() -> Value:
            branch = (choose or self.random.choice)(branches)
            inner = branch.value()
            if branch.name != "null" and names_its_branch:
                return members((branch.name, inner.native), {branch.name: inner})
            return Value((branch.name, inner.native), inner.json, inner.is_decoded_as)

        return Type([each.schema for each in branches], "union", value)

    def of_record(self, depth: int) -> Type:
        fields: dict[str, Type] = {}
        defaults: dict[str, Value] = {}

        def value() -> Value:
            omitted = frozenset(name for name in defaults if self.random.random() < 0.5)
            given = {name: defaults[name] if name in omitted else each.value() for name, each in fields.items()}
            return members({name: each.native for name, each in given.items()}, given, omitted)

        record = self.define("record", value, doc="first")
        for name in self.random.sample(NAMES, self.random.randint(0 if depth > 1 else 1, 4)):
            fields[name] = self.type(depth)
            if fields[name].has_plain_json and self.random.random() < 0.4:
                defaults[name] = fields[name].value()
        if self.random.random() < 0.2:
            fields["next"] = self.union([self.of_null(depth), Type(record.name, record.name, value)],
                                        lambda both: both[self.random.random() < 0.3])
        record.schema["fields"] = [
            {"name": name, "type": each.schema} | ({"default": defaults[name].json} if name in defaults else {})
            for name, each in fields.items()]
        return self.remember(record)


def with_other_docs(schema: object) -> object:
    if isinstance(schema, str):
        return {"type": schema, "doc": "other"} if "." not in schema else schema
    return [with_other_docs(each) for each in schema] if isinstance(schema, list) else schema | {"doc": "other"}


def generate(random: Random, seed: int, registry, context, register) -> cases.Case:
    generator = Generator(random, register)
    # Each kind is at the top once in so many seeds.
    kind = KINDS[seed // 2 % len(KINDS)] if seed % 2 else "record"
    top = generator.type(0, kind)
    if kind == "named":
        top = generator.union([generator.of_null(0), top])
    text = json.dumps(top.schema)
    references = [SchemaReference(**each) for each in generator.references]
    # The serializer fails on a bare name.
    spelled_out = Schema(json.dumps({"type": top.schema}) if isinstance(top.schema, str) else text, "AVRO", references)
    serializer = AvroSerializer(registry, spelled_out)
    deserializer = AvroDeserializer(registry)

    def reads_alike(ours: bytes, theirs: bytes) -> bool:
        # The deserializer refuses an empty payload. Only a decimal can be written in several ways.
        if len(theirs) == 5:
            return ours == theirs
        read = [deserializer(each, context) for each in (ours, theirs)]
        if kind == "decimal":
            read = [int.from_bytes(each, signed=True) if isinstance(each, bytes) else each for each in read]
        return repr(read[0]) == repr(read[1]) and (generator.has_decimal or ours == theirs)

    def serialize(value: object) -> bytes:
        if value is None:
            # The serializer would write a tombstone.
            registered = registry.register_schema(context.topic + "-value", spelled_out)
            return b"\0" + registered.to_bytes(4)
        return serializer(value, context)

    values = [top.value() for _ in range(4)]
    return cases.Case(
        {"schema": text, "references": generator.references},
        {"schema": json.dumps(with_other_docs(top.schema)), "references": generator.references},
        [cases.Record(each.native, cases.dumps(each.json), each.is_decoded_as) for each in values],
        serialize,
        reads_alike)
