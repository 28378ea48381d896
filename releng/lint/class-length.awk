# Prints the number of lines of a Java file, without its tables. A table grows with the product and is only looked up,
# so splitting it helps nobody. Its entries are the constants of an enum, and the message keys of a class that extends
# NLS. The blank lines, comments and @Deprecated before an entry belong to it. A constant's body or lambda is logic.

# Returns the line without comments, literals and outer blanks.
function code_of(line) {
    if (line ~ /^[ \t]*(\/\*|\*)/) {
        if (!sub(/^.*\*\//, "", line)) return ""
    }
    gsub(/"([^"\\]|\\.)*"|'([^'\\]|\\.)'/, "0", line)
    sub(/\/\/.*/, "", line)
    gsub(/^[ \t]+|[ \t\r]+$/, "", line)
    return line
}

# Follows the braces among an enum's constants, and returns whether the line is only data.
function is_constant(code,    was_in_body) {
    was_in_body = depth > 0
    depth += gsub(/[{]/, "{", code) - gsub(/[}]/, "}", code)
    if (depth < 0 || (depth == 0 && code ~ /;$/)) in_constants = 0
    return !was_in_body && code !~ /[{}]|->/
}

{
    code = code_of($0)
    if (code == "" || code == "@Deprecated") {
        undecided++
        next
    }
    if (in_constants) is_entry = is_constant(code)
    else is_entry = has_keys && code ~ /^(public )?static String [A-Za-z0-9_]+;$/
    if (!is_entry) counted += undecided + 1
    undecided = 0

    if (code ~ /(^| )enum [A-Z][^{]*[{]$/) {
        in_constants = 1
        depth = 0
    }
    if (code ~ /(^| )class [A-Za-z0-9]+ extends NLS /) has_keys = 1
}

END { print counted + undecided }
