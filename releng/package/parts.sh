# shellcheck shell=sh
# Sourced: what the releases for Linux and Windows have in common.
runtime_modules=java.se,jdk.charsets,jdk.crypto.ec,jdk.management,jdk.net,jdk.security.auth,jdk.unsupported
runtime_modules=$runtime_modules,jdk.xml.dom,jdk.zipfs

# copy_vendor_notices JDK RUNTIME   jlink copies the licenses of the modules, but not the terms of the JDK's maker.
copy_vendor_notices() {
  find "$1/" -maxdepth 1 -type f \( -iname 'DISCLAIMER*' -o -iname 'NOTICE*' -o -iname 'LICENSE*' \
    -o -iname '*README*' \) -exec cp -t "$2/legal" {} +
}

# copy_desktop PRODUCT DIRECTORY   By name, to leave out the state that running the product has left there.
copy_desktop() {
  mkdir -p "$2"
  (cd "$1" && cp -r --parents plugins features configuration/config.ini \
    configuration/org.eclipse.equinox.simpleconfigurator "$2")
}
