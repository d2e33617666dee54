"""What the programs for Python share. See ContractClient for the arguments, the input and the output."""

import os
import sys
import threading
import time

PAUSE_S = 0.02
brokers, topic = sys.argv[1:3]
record_age_ms, metadata_age_ms = map(int, sys.argv[3:])


def report(line):
    # With one call, so that the lines of two threads do not mix.
    os.write(1, f"{line}\n".encode())


def report_result(value, error):
    report(f"failed {value} {error}" if error else f"acked {value}")


def send_range(name, producer, first, end):
    for pair in range(first, end, 2):
        for number in (pair, pair + 1):
            key = f"{topic} {number}".encode() if name.startswith("keys") else None
            value = f"{name}:{number}"
            try:
                producer.send(key, value, int(time.time() * 1000) - record_age_ms)
            except Exception as error:
                report_result(value, repr(error))
        if name.endswith("awaited"):
            producer.flush()
        time.sleep(PAUSE_S)
    producer.flush()


def run(new_producer, consume):
    """A producer has the methods send and flush."""
    threading.Thread(target=consume, daemon=True).start()
    names = ["keys-awaited", "keys-overlapping", "nokeys-awaited", "nokeys-overlapping"]
    producers = {name: new_producer() for name in names}
    for line in sys.stdin:
        numbers = tuple(map(int, line.split()))
        threads = [threading.Thread(target=send_range, args=each + numbers) for each in producers.items()]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
