"""What the generators of the three formats share."""

import json
import math
import struct
from collections.abc import Callable
from dataclasses import dataclass, field
from decimal import Decimal
from random import Random

TEXTS = ["", "a", "NaN", "null", "5", "true", "žluťoučký", "👩‍👩‍👧", "\x00\x1f\x7f", "<a href='x'>=&", '"\\/', "\u2028\ufeff\ufffd",
         "a\r\nb", " ", "\U0010ffff"]


@dataclass
class Record:
    """One value, as Confluent's serializer takes it and as the manual says that Barnabas does."""

    value: object
    json: str
    #: Whether the JSON that Barnabas has decoded means this value.
    is_decoded_as: Callable[[object], bool]
    #: Barnabas may refuse to write or to decode the record, if its reason has one of these texts.
    excuses: list[str] = field(default_factory=list)


@dataclass
class Case:
    """A schema, as the body of a registration, with records. Its references are registered already."""

    schema: dict
    #: The same schema with another description.
    described: dict
    records: list[Record]
    #: Returns None for a value that does not fit.
    serialize: Callable[[object], bytes | None]
    #: Whether Confluent's deserializer reads the bytes of Barnabas (the first) as it reads those of its serializer.
    reads_alike: Callable[[bytes, bytes], bool]
    message: str | None = None


def loads(text: str | bytes) -> object:
    """Rounds no number."""
    return json.loads(text, parse_float=Decimal)


def dumps(value: object) -> str:
    if isinstance(value, dict):
        return "{" + ",".join(f"{dumps(key)}:{dumps(each)}" for key, each in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(dumps, value)) + "]"
    return str(value) if isinstance(value, Decimal) else json.dumps(value, ensure_ascii=False, allow_nan=False)


def text(random: Random) -> str:
    return "".join(random.choices(TEXTS, k=random.choice([1, 1, 2])))


def integer(random: Random, low: int, high: int) -> int:
    edges = [low, high, 0, 1, -1, 63, 64, 2**31, 2**53 + 1, -(2**53) - 1]
    return random.choice([each for each in edges if low <= each <= high] + [random.randint(low, high)] * 4)


def real(random: Random, code: str) -> float:
    """A number of the type that has this code in `struct`: f or d."""
    edges = [0.0, -0.0, 0.1, 1.0, 1e21, 1e-7, 1.401298464324817e-45, 3.4e38, math.inf, -math.inf, math.nan]
    if random.random() < 0.5:
        return rounded(random.choice(edges), code)
    number = struct.unpack(code, random.randbytes(struct.calcsize(code)))[0]
    return math.nan if math.isnan(number) else number


def rounded(number: float, code: str) -> float:
    return struct.unpack(code, struct.pack(code, number))[0]
