"""Generates JSON Schemas, with records that fit and records that may not. The serializer's validator decides which is which."""

import json
from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal
from random import Random

from confluent_kafka.schema_registry import Schema, SchemaReference
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.serialization import SerializationError

import cases

DRAFTS = {
    4: "http://json-schema.org/draft-04/schema#", 6: "http://json-schema.org/draft-06/schema#",
    7: "http://json-schema.org/draft-07/schema#", 2019: "https://json-schema.org/draft/2019-09/schema",
    2020: "https://json-schema.org/draft/2020-12/schema"}
#: Patterns that Python reads as JavaScript does, each with a text that fits.
PATTERNS = {"^[a-z]{2,5}$": "abc", r"^\u0041.{0,2048}$": "Až", r"^[0-9]+(\.[0-9]+)?$": "1.5", "b": "abc", r"^[^\s/]+$": "é", "^.$": "👩"}
NAMES = ["a", "b", "id", "$ref", "properties", "description", "a/b~c", "ž"]
STRANGERS = [None, True, 0, 1, 1.0, 2.5, -3, "", "a", "abcdefgh", [], [1, 1.0], [0, False], {}, {"a": 1}, {"x-1": "a"}]
KINDS = ["null", "boolean", "integer", "number", "string", "enum", "any", "array", "tuple", "object", "combination", "reference"]


@dataclass
class Type:
    schema: dict
    value: Callable[[], object]


class Generator:
    """Makes one document."""

    def __init__(self, random: Random, draft: int, register: Callable[[str, dict], str]):
        self.random = random
        self.draft = draft
        self.register = register
        self.definitions: dict[str, dict] = {}
        self.references: list[dict] = []
        self.folder = "$defs" if draft >= 2019 else "definitions"

    def document(self, top: Type) -> dict:
        return {"$schema": DRAFTS[self.draft], "description": "first"} | top.schema | {self.folder: self.definitions}

    def type(self, depth: int, kind: str | None = None) -> Type:
        made = getattr(self, "of_" + (kind or self.random.choice(KINDS[:-5] if depth > 2 else KINDS + KINDS[-5:])))(depth + 1)
        made.schema |= self.maybe({"x-unit": {"type": "kg"}}, {"connect.index": 1}, {"title": "first"}, {}, {})
        return made

    def maybe(self, *keywords: dict) -> dict:
        return self.random.choice([{}, *keywords])

    def of_null(self, _: int) -> Type:
        return Type({"type": "null"}, lambda: None)

    def of_boolean(self, _: int) -> Type:
        return Type({"type": self.random.choice(["boolean", ["boolean", "null"]])}, lambda: self.random.random() < 0.5)

    def of_any(self, _: int) -> Type:
        return Type({}, lambda: self.random.choice(STRANGERS))

    def of_integer(self, _: int) -> Type:
        above = {"minimum": 0, "exclusiveMinimum": True} if self.draft == 4 else {"exclusiveMinimum": 0}
        bounds = self.maybe(above, {"maximum": 2**53}, {"multipleOf": 3}, {"minimum": 1, "maximum": 2**63})
        return Type({"type": "integer"} | bounds,
                    lambda: 3 * self.random.randint(1, 2**50) if bounds else cases.integer(self.random, -(2**63), 2**64 - 1))

    def of_number(self, _: int) -> Type:
        bounds = self.maybe({"minimum": 0.1}, {"multipleOf": 0.25}, {"maximum": 1e3})
        return Type({"type": "number"} | bounds, lambda: self.random.choice(
            [0.25, 1, 1.0, 999.75] if bounds else [0.1, -0.0, 5e-324, 1.7976931348623157e308, 1e21, self.random.random()]))

    def of_string(self, _: int) -> Type:
        pattern = self.random.choice(list(PATTERNS))
        keywords, fitting = self.random.choice([
            ({}, None), ({"format": "date-time"}, None), ({"pattern": pattern}, PATTERNS[pattern]),
            ({"minLength": 1, "maxLength": 1}, "👩")])
        return Type({"type": "string"} | keywords, lambda: fitting or cases.text(self.random))

    def of_enum(self, _: int) -> Type:
        values = self.random.sample([None, True, 0, 1.0, 2.5, "a", "1", [1], {"a": 1.0}], self.random.randint(1, 3))
        schema = {"const": values[0]} if len(values) == 1 and self.draft > 4 else {"enum": values}
        return Type(schema, lambda: self.random.choice(values))

    def of_array(self, depth: int) -> Type:
        items = self.type(depth)
        more = self.maybe({"uniqueItems": True}, {"minItems": 1}, {"maxItems": 1}, {"contains": {}})
        return Type({"type": "array", "items": items.schema} | more,
                    lambda: [items.value() for _ in range(1 if more else self.random.randrange(3))])

    def of_tuple(self, depth: int) -> Type:
        items = [self.type(depth) for _ in range(self.random.randint(1, 2))]
        first, rest = ("prefixItems", "items") if self.draft == 2020 else ("items", "additionalItems")
        return Type({"type": "array", first: [each.schema for each in items]} | self.maybe({rest: False}),
                    lambda: [each.value() for each in items])

    def of_object(self, depth: int) -> Type:
        properties = {name: self.type(depth) for name in self.random.sample(NAMES, self.random.randint(1, 4))}
        first, *others = properties
        dependent = "dependentRequired" if self.draft >= 2019 else "dependencies"
        schema = {"type": "object", "properties": {name: each.schema for name, each in properties.items()}}
        schema |= self.maybe({"required": [first]}, {dependent: {name: [first] for name in others}}, {"minProperties": 1})
        schema |= self.maybe({"additionalProperties": False}, {"unevaluatedProperties": False}, {"propertyNames": {"maxLength": 11}},
                             {"patternProperties": {"^x-": {"type": "integer"}}})
        is_recursive = self.random.random() < 0.15

        def value() -> dict:
            given = {name: each.value() for name, each in properties.items() if name == first or self.random.random() < 0.7}
            return given | ({"next": value()} if is_recursive and self.random.random() < 0.4 else {})

        if is_recursive:
            schema["properties"]["next"] = self.define(schema)
            return Type(dict(schema["properties"]["next"]), value)
        return Type(schema, value)

    def of_combination(self, depth: int) -> Type:
        first = self.type(depth)
        keyword = self.random.choice(["anyOf", "oneOf", "allOf", "not", "if"])
        if keyword == "anyOf":
            second = self.type(depth)
            return Type({keyword: [first.schema, second.schema]}, lambda: self.random.choice([first, second]).value())
        if keyword == "oneOf":
            return Type({keyword: [
                {"type": "object", "properties": {"kind": {"enum": [kind]}, "a": first.schema}, "required": ["kind"]} for kind in "xy"]},
                lambda: {"kind": self.random.choice("xy"), "a": first.value()})
        if keyword == "if":
            return Type({"if": {"type": "string"}, "then": first.schema, "else": {"allOf": [first.schema]}}, first.value)
        return Type({"allOf": [first.schema, {"maxItems": 3}]} if keyword == "allOf" else {"not": {"not": first.schema}}, first.value)

    def define(self, schema: dict) -> dict:
        name = f"type {len(self.definitions)}/a"
        self.definitions[name] = schema
        return {"$ref": f"#/{self.folder}/{name.replace('/', '~1').replace(' ', '%20')}"}

    def of_reference(self, depth: int) -> Type:
        if self.random.random() < 0.5:
            target = self.type(depth)
            return Type(self.define(target.schema), target.value)
        other = Generator(self.random, self.draft, self.register)
        target = other.type(depth + 1)
        name = f"{self.random.getrandbits(32):x}.json"
        body = {"schemaType": "JSON", "schema": json.dumps(other.document(target)), "references": other.references}
        self.references.append({"name": name, "subject": self.register(name, body), "version": 1})
        return Type({"$ref": name}, target.value)


def changed(random: Random, value: object) -> object:
    """Replaces, adds or removes one part."""
    if isinstance(value, dict) and value and random.random() < 0.9:
        key = random.choice([*value, *value, "x-1", "a name that is too long"])
        rest = {name: each for name, each in value.items() if name != key}
        return rest if random.random() < 0.2 else rest | {key: changed(random, value.get(key))}
    if isinstance(value, list) and value and random.random() < 0.9:
        return random.choice([value[:-1] + [changed(random, value[-1])], value + value[-1:]])
    return random.choice(STRANGERS)


def is_same(first: object, second: object) -> bool:
    """Python itself takes true for 1, and -0.0 for 0."""
    if isinstance(first, dict) and isinstance(second, dict):
        return list(first) == list(second) and all(is_same(first[key], second[key]) for key in first)
    if isinstance(first, list) and isinstance(second, list):
        return len(first) == len(second) and all(map(is_same, first, second))
    return repr(float(first) if isinstance(first, Decimal) else first) == repr(second)


def generate(random: Random, seed: int, registry, context, register) -> cases.Case:
    generator = Generator(random, random.choice(list(DRAFTS)), register)
    top = generator.type(0, KINDS[seed // 2 % len(KINDS)] if seed % 2 else "object")
    text = json.dumps(generator.document(top))
    schema = Schema(text, "JSON", [SchemaReference(**each) for each in generator.references])
    # Wrapped in a list, a null reaches the validator. Alone, it would become a tombstone.
    serializer = JSONSerializer(schema, registry, to_dict=lambda wrapped, _: wrapped[0])
    deserializer = JSONDeserializer(None, schema_registry_client=registry)

    def serialize(value: object) -> bytes | None:
        try:
            return serializer([value], context)
        except SerializationError:
            return None

    values = [top.value() for _ in range(3)] + [changed(random, top.value()) for _ in range(5)]
    body = {"schemaType": "JSON", "schema": text, "references": generator.references}
    return cases.Case(
        body,
        body | {"schema": text.replace('"first"', '"other"')},
        [cases.Record(each, json.dumps(each), lambda decoded, each=each: is_same(decoded, each)) for each in values],
        serialize,
        lambda ours, theirs: ours[:5] == theirs[:5] and is_same(deserializer(ours, context), deserializer(theirs, context)))
