# Prints a complaint for each package of a bundle that another module imports, although no manifest exports it.
# Its input has three kinds of lines, with all of the first two before the third:
#   exported PACKAGE
#   source PATH                 a Java file of a bundle
#   PATH:import ...             as git grep prints it

function module_of(path) {
    sub(/\/src\/.*/, "", path)
    return path
}

$1 == "exported" {
    exported[$2] = 1
    next
}

$1 == "source" {
    package = substr($2, index($2, "/src/") + length("/src/"))
    sub(/\/[^\/]*$/, "", package)
    gsub(/\//, ".", package)
    if (!(package in exported) && !((package, module_of($2)) in known)) {
        known[package, module_of($2)] = 1
        owners[package] = owners[package] " " module_of($2)
    }
    next
}

{
    user = $1
    sub(/:import$/, "", user)
    package = $2 == "static" ? $3 : $2
    sub(/\.[A-Z].*/, "", package)
    # A package that two bundles share has a foreign owner for every user.
    if ((package in owners) && owners[package] != " " module_of(user) && !told[package]++) {
        print package " is not exported, and " user " uses it"
    }
}
