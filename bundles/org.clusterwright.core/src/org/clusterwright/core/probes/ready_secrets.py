"""Learns the passwords in what the check reads, and keeps them out of what it says."""
import functools
import re
from typing import Dict, Set
from ready_base import Session

# The regular expressions of Secrets.java by their names. ReadinessScript fills this in.
SECRET_PATTERNS: Dict[str, str] = {}

VALUE = r"""(?P<value>"[^"\n]+"|'[^'\n]+'|[^\s"';]+)"""
NAME = r"(?<![\w.-])-*(?P<name>\w[\w.-]{1,80})"
# A value is only looked ahead at, since it may hold the next name.
IN_COMMANDS = [NAME + f"=(?={VALUE})", f"(?=--){NAME} +(?!-)(?={VALUE})"]
IN_SETTINGS = IN_COMMANDS + [NAME + rf"""["']?(?:[ \t]*[=:][ \t]*|[ \t]+)(?![=:])(?={VALUE})"""]
# In a program, a word without quotes is a variable or a keyword.
IN_SOURCES = IN_COMMANDS + [NAME + rf"""["']?]?[ \t]*(?:=>?|:)[ \t]*(?=["'])(?={VALUE})""",
                            rf"""\(["']{NAME}["'], *(?=["'](?![A-Z\d_]+["']))(?={VALUE})"""]
# Where the place tells that it is a password.
UNNAMED = [r"\bauth +[^\s:]{1,100}:", r"(?i:authorization\W{1,4}(?:bearer|basic) )", r"\buser(?:name)?=[^\s,%]{1,100}%",
           r"(?:sshpass|fence_\w+|pcs|ipmitool)\b[^|;\n]{0,200}? -[pP] *", r"(?:mysql|mariadb)[^|;\n]{0,200}? -p",
           r"redis-cli[^|;\n]{0,200}? -a +", r"curl[^|;\n]{0,200}? (?:-u|--user) *[^\s:]{1,100}:",
           r"(?:snmp|-v ?3)[^|;\n]{0,200}? -A *", r"(?:snmp|-v ?3)[^|;\n]{0,200}? -X *",
           r"_script=\S*(?:echo|printf) +(?:-n )?"]
LOGIN = re.compile(r"""(?:(?<=://)|(?<![\w.%+-])[\w.%+-]{1,100}):(?P<value>[^\s"'<>/@][^\s"'<>]{0,200})@[^\s"'<>]*""")
RANDOM_WORD = r"(?=[\w!@#%+-]{0,99}\d)(?:(?=\w{0,99}[A-Z])[\w!@#%+-]{7,}|[a-z0-9]{14,})(?![\w(]|=\S)"
VARIABLE_NAME = re.compile(r"[A-Z][A-Z\d]*(_[A-Z\d]+)+")


def has_pattern(pattern: str, text: str) -> bool:
    return bool(re.search(SECRET_PATTERNS[pattern], text))


@functools.lru_cache(maxsize=None)
def may_be_password(name: str) -> bool:
    lower = name.lower()
    is_named = has_pattern("PASSWORD_NAMES", lower) or has_pattern("LIKELY_NAMES", lower)
    return (is_named or has_pattern("UPPERCASE_NAMES", name)) and not has_pattern("HARMLESS_NAMES", lower)


def is_password(name: str, value: str) -> bool:
    """As Secrets.isPassword."""
    return may_be_password(name) and not has_pattern("HARMLESS_VALUES", f"{name}={value}".lower())


def passwords_in(text: str, is_source: bool = False, is_message: bool = False) -> Set[str]:
    found = {login["value"] for login in LOGIN.finditer(text if "@" in text else "")
             if not has_pattern("HARMLESS_LOGINS", login.group().lower())}
    for pattern in IN_COMMANDS if is_message else IN_SOURCES if is_source else IN_SETTINGS:
        for each in re.finditer(pattern, text):
            value = each["value"].strip("\"'")
            if is_password(each["name"], value):
                # In a list of options, it ends before the next.
                found.update([value, re.split(r",[a-z_]+=|&\w+=", value)[0], *value.split()])
    for pattern in UNNAMED:
        found.update(each["value"].strip("\"'") for each in re.finditer(pattern + VALUE, text))
    return {value for value in found if not re.match(r"\$[{(A-Z_]|`|\(hidden\)|[\w-]+\.(pem|key)$", value)}


def learn_secrets(text: str, is_source: bool = False) -> None:
    """Remember the passwords in settings, a command line or a program, and any value that looks like one."""
    random_words = re.findall((r"(?<=[='\"])" if is_source else r"(?<![^\s=:'\"])") + RANDOM_WORD, text)
    Session.secrets.update(word for word in random_words if not VARIABLE_NAME.fullmatch(word))
    # What follows "password" in a comment is just the next word.
    settings = re.sub(r"(?m)^[ \t]*#.*", "", text)
    Session.secrets.update(value for value in passwords_in(settings, is_source) if len(value) > 3)


def learn_parameter(name: str, value: str) -> None:
    Session.secrets.update([value] if is_password(name, value) else passwords_in(f"{name}={value}", is_message=True))


def shown(words: str) -> str:
    """One line of limited length, without secrets."""
    for secret in sorted(Session.secrets.copy() | passwords_in(words, is_message=True), key=len, reverse=True):
        if secret and secret in words:
            # Only an option, as in -pSECRET, may stand right before it.
            words = re.sub(r"(?:(?<![A-Za-z0-9])|(?<= -[A-Za-z]))" + re.escape(secret) + r"(?![A-Za-z0-9])",
                           "(hidden)", words)
    return " ".join(words.split())[:400].rstrip(".")
