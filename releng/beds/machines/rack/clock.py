"""The machines' time. This is the one place where timeouts are stretched.

Emulated machines are some ten times slower than real ones, so the design's timeouts would expire. Instead of changing
them, the rack tells each kernel that its processor's clock runs faster than it does. Every clock in the machine then
runs slower by that factor, and all files stay as they were generated.
"""
import os
import re
import time
from collections.abc import Callable
from pathlib import Path

from host import wait_until

EMULATED_STRETCH = 3


def has_kvm() -> bool:
    """Some virtual hosts have the device without the processor's support, and an ordinary guest does not boot there."""
    supported = re.search(r"^flags.* (vmx|svm)\b", Path("/proc/cpuinfo").read_text(), re.M)
    return bool(supported) and os.access("/dev/kvm", os.R_OK | os.W_OK)


class Clock:
    def __init__(self, stretch: int) -> None:
        self.stretch = stretch
        megahertz = re.search(r"^cpu MHz\s*: ([\d.]+)", Path("/proc/cpuinfo").read_text(), re.M)
        self.kilohertz = int(float(megahertz[1]) * 1000) if megahertz else 2_500_000
        self.set(time.time())

    def set(self, now: float) -> None:
        self.base = now
        self.based_at = time.monotonic()

    def now(self) -> float:
        return self.base + (time.monotonic() - self.based_at) / self.stretch

    def text(self) -> str:
        return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(self.now()))

    def kernel_options(self) -> list[str]:
        return [f"tsc_early_khz={self.kilohertz * self.stretch}", "clocksource=tsc"] if self.stretch > 1 else []

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds * self.stretch)

    def wait_until(self, condition: Callable[[], object], seconds: float, what: str) -> None:
        wait_until(condition, seconds * self.stretch, what, pause=self.stretch)
