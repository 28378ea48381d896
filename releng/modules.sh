# shellcheck shell=sh disable=SC2154 # The script that sources this sets $root.
# What the scripts need to know of the build. pom.xml lists the modules and the target file lists the libraries;
# no script repeats either list.

# modules   prints the folder of each module, in build order.
modules() {
  awk -v RS='<' -F '>' '$1 == "module" { gsub(/[ \t\r\n]/, "", $2); print $2 }' "$root/pom.xml"
}

# bundle_modules   prints those that are bundles of the product.
bundle_modules() { modules | grep '^bundles/'; }

# headless_modules   prints the bundles that need no display: the command line is made of them.
headless_modules() {
  bundle_modules | while read -r module; do echo "$module/META-INF/MANIFEST.MF"; done \
    | (cd "$root" && xargs grep -LE 'org\.eclipse\.(ui|swt|jface)') | sed 's#/META-INF/.*##'
}

# target_artifacts   prints "GROUP ARTIFACT VERSION" for each library, however the target file is laid out.
target_artifacts() {
  awk -v RS='<' -F '>' '
    $1 ~ /^(groupId|artifactId|version)$/ { gsub(/[ \t\r\n]/, "", $2); value[$1] = $2 }
    $1 == "/dependency" { print value["groupId"], value["artifactId"], value["version"] }
  ' "$root/targetplatform/clusterwright.target"
}

# jar_paths   turns such lines into paths in the local Maven repository.
jar_paths() {
  awk -v repository="${MAVEN_REPO_LOCAL:-$HOME/.m2/repository}" \
    '{ gsub(/\./, "/", $1); print repository "/" $1 "/" $2 "/" $3 "/" $2 "-" $3 ".jar" }'
}

# headless_libraries   prints the class path of the libraries below the workbench, with a colon after each.
headless_libraries() {
  target_artifacts | grep -vE ' org\.eclipse\.(swt|ui|jface|e4|help|team|compare)' | jar_paths \
    | while read -r jar; do [ ! -f "$jar" ] || printf '%s:' "$jar"; done
}

# need_generated_sources   generates the model and the parser in a fresh clone, which also downloads the libraries.
need_generated_sources() {
  mkdir -p "$root/.build"
  for generated in dsl/src-gen model/emf-gen; do
    [ -d "$root/bundles/org.clusterwright.$generated" ] || (cd "$root" && ./mvnx -q generate-sources \
      -pl targetplatform,bundles/org.clusterwright.model,bundles/org.clusterwright.dsl > .build/generate.log 2>&1) \
      || { echo "could not generate the sources; see .build/generate.log" >&2; return 1; }
  done
}
