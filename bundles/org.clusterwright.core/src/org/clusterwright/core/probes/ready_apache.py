"""Has Apache test its own configuration, and asks for what that test leaves out."""
import glob
import os
import re
from typing import Dict, List
from ready_base import SCRATCH, Unasked, read
from ready_files import located, need_account
from ready_inquiry import GUESS, LIKELY, Inquiry, is_pending, on_path, option, words_of
from ready_network import need_endpoint
from ready_run import expanded
from ready_servers import Launch, complaint, is_plain_path, server, test_configuration

ASSIGNMENT = re.compile(r"""(?:export +)?(\w+)=("[^"]*"|'[^']*'|[^\s;"']*) *(?:; *export \w+ *)?(?:#.*)?""")


def sourced(inquiry: Inquiry, files: List[str], given: Dict[str, str]) -> Dict[str, str]:
    """The variables that these shell scripts set. They are only read, since they could run anybody's program."""
    variables = dict(given)
    for path in files:
        depth = 0
        for line in inquiry.lines(path):
            line = expanded(line, variables, "")
            assignment = ASSIGNMENT.fullmatch(line)
            depth += bool(re.match(r"(if|case|for|while) ", line)) - bool(re.search(r"(^|; *)(fi|esac|done)$", line))
            if assignment and assignment[1] == "SUFFIX":
                # Debian's name for one of several instances.
                variables["SUFFIX"] = "".join(re.findall("^/etc/apache2(-.+)", variables.get("APACHE_CONFDIR", "")))
            elif assignment and not depth and not re.search("[$`]", assignment[2]):
                variables[assignment[1]] = assignment[2].strip("\"'")
            elif re.fullmatch(r"(\.|source) +/\S+", line) and not depth:
                variables = sourced(inquiry, line.split()[1:], variables)
            elif re.search(r"\w=|(^|\s)(\.|source|eval) ", line):
                inquiry.unlike_start = f"only a shell could tell what {path} sets"
    return variables


@server("apache2", "httpd", "httpd2", "apachectl", "apache2ctl")
def apache(inquiry: Inquiry, launch: Launch) -> None:
    def test() -> str:
        # It is told the files that have been looked at, whatever it was built with.
        command = [program, "-t", *(["-T"] if inquiry.waiting else []), "-d", root, "-f", main, *options]
        pairs = list(zip(options, options[1:]))
        lines = [value for name, value in pairs if name == "-C"] + [f'Include "{main}"']
        lines += [value for name, value in pairs if name == "-c"]
        loads = apache_code(inquiry, lines, {**variables, " root": root}, [])
        return complaint(launch._replace(variables=variables).test(inquiry, *command, loads=loads),
                         unwanted="AH0055[78]|AH00112|:warn](?!.*AH00111)")

    program, variables, options = launch.program, dict(launch.variables), launch.only("-f", "-d", "-D", "-C", "-c")
    if program.endswith("ctl"):
        program = located(*(os.path.join(os.path.dirname(program), name) for name in ("apache2", "httpd")))
        if program.endswith("apache2"):
            folder = variables.get("APACHE_CONFDIR", "/etc/apache2")
            variables = sourced(inquiry, [folder + "/envvars"], variables)
            options += ["-d", folder] + launch._replace(
                arguments=words_of(variables.get("APACHE_ARGUMENTS", ""))).only("-f", "-D")
    # Debian creates these at each start.
    variables.update(APACHE_RUN_DIR=SCRATCH, APACHE_LOCK_DIR=SCRATCH)
    # Its option -V prints these too, but only after it has loaded the modules.
    built = dict(re.findall(r' -D (HTTPD_ROOT|SERVER_CONFIG_FILE)="([^"]*)"', on_path(program, lambda: read(program))))
    is_debian = program.endswith("apache2")
    root = option(options, "-d", built.get("HTTPD_ROOT", "/etc/apache2" if is_debian else "/etc/httpd"))
    main = option(options, "-f", built.get("SERVER_CONFIG_FILE", "apache2.conf" if is_debian else "conf/httpd.conf"))
    read_apache(inquiry, os.path.join(root, main), {**variables, " root": root}, [])
    test_configuration(inquiry, program, test)


def apache_code(inquiry: Inquiry, lines: List[str], names: Dict[str, str], found: List[str]) -> List[str]:
    """The patterns of all files and modules that it may load, whichever of its <If...> sections apply."""
    for written in lines:
        line = re.sub(r"\${(\w+)}", lambda name: names.get(name.group(1), "$"), written)
        key, *values = words_of(line) or [""]
        key = key.lower()
        if key == "define" and len(values) > 1:
            # Of two values, either may apply.
            names[values[0]] = values[1] if names.get(values[0], values[1]) == values[1] else "$"
        elif key == "serverroot" and values:
            names[" root"] = values[0]
        elif key.startswith(("perl", "<perl")) and any("mod_perl" in each for each in found):
            raise Unasked("Apache's test was not run, because it would run Perl code")
        elif key in ("include", "includeoptional", "loadmodule", "loadfile"):
            for value in values[1:] if key == "loadmodule" else values:
                pattern = os.path.join("/", names[" root"], value)
                if "$" in pattern:
                    raise Unasked(f"Apache's test was not run, because a variable decides what its {key} loads, "
                                  f"and is not set or has several values: {written.strip()}")
                if pattern not in found:
                    found.append(pattern)
                    if key.startswith("include") and not is_pending(inquiry.cib, pattern):
                        apache_code(inquiry, on_path(pattern, lambda: included_lines(pattern)), names, found)
    return found


def included_lines(pattern: str) -> List[str]:
    """For a directory, Apache takes every file below it."""
    paths = sorted(glob.glob(pattern))
    paths += [os.path.join(folder, name) for path in paths for folder, _, names in os.walk(path) for name in names]
    return [line for path in paths for line in re.sub(r"\\\r?\n", "", read(path)).splitlines()
            if not line.lstrip().startswith("#")]


def read_apache(inquiry: Inquiry, pattern: str, names: Dict[str, str], sections: List[bool]) -> None:
    """sections tells for each open <If...> whether it is known to apply."""
    for line in inquiry.lines(pattern + "*" if pattern.endswith("/") else pattern):
        line = re.sub(r"\${(\w+)}", lambda name: names.get(name.group(1), "$"), line)
        key, value, more = (words_of(line) + ["", ""])[:3]
        key, path = key.lower(), os.path.join(names[" root"], value)
        if key.startswith(("<if", "<macro")):
            sections.append(key == "<ifmodule" and re.sub(r"mod_(\w+)\.c", r"\1_module", value[:-1]) in names)
        elif key.startswith(("</if", "</macro")):
            del sections[-1:]
        elif not all(sections):
            continue
        elif key in ("define", "loadmodule"):
            names[value] = more
        elif key == "serverroot":
            names[" root"] = value
        elif key in ("include", "includeoptional"):
            read_apache(inquiry, path, names, sections)
        elif key == "listen":
            need_endpoint(inquiry, value, "*")
        elif key == "user" and value[:1].isalpha():
            names[" user"] = value
            need_account(inquiry, value)
        elif key in ("errorlog", "customlog") and is_plain_path(path) and not re.match(r"\||syslog|journald", value):
            inquiry.ask(LIKELY, "output", path)
        elif key == "documentroot" and is_plain_path(path):
            inquiry.ask(GUESS, "path", path, names.get(" user", ""), "x")
            inquiry.served_folders.append((path, names.get(" user", "")))
        elif re.fullmatch("sslcertificate.*file|auth.*file|typesconfig|mimemagicfile", key) and is_plain_path(value):
            inquiry.ask(GUESS, "path", path)
        elif key == "pidfile" and is_plain_path(value) and not value.startswith(SCRATCH):
            inquiry.ask(GUESS, "output", value)
        if key == "loadmodule" and inquiry.shares and is_plain_path(more):
            inquiry.ask(GUESS, "path", more)
