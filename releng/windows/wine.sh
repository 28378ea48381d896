# shellcheck shell=sh
# Sourced by the scripts that run Windows programs.

# use_wine PREFIX   makes the prefix if it is new, and sets $drive to its C: drive.
use_wine() {
  export WINEPREFIX="$1" WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=;mshtml=;winemenubuilder.exe=' LC_ALL=C.UTF-8
  drive=$1/drive_c
  [ ! -d "$drive" ] || return 0
  mkdir -p "$1"
  { DISPLAY='' wine wineboot -i && DISPLAY='' wine winecfg -v win10; } > "$1/boot.log" 2>&1 < /dev/null \
    || { cat "$1/boot.log" >&2; return 1; }
  # Windows has no /proc, /dev or /bin/sh to fall back on.
  rm "$1/dosdevices/z:"
}

# Gives Wine what Java and the desktop expect of any Windows.
complete_wine() {
  cp /usr/share/fonts/truetype/dejavu/*.ttf "$drive/windows/Fonts"
  wine reg add 'HKCU\Software\Wine\Fonts\Replacements' /v Consolas /d 'DejaVu Sans Mono' /f > /dev/null 2>&1
  # Java's default random generator lists the network interfaces, with a call that Wine 8 lacks.
  printf 'security.provider.%s\n' 1=SunMSCAPI 12=SUN > "$drive/wine.security"
  export JAVA_TOOL_OPTIONS='-XX:-PrintWarnings -Djava.security.properties=C:/wine.security'
}

# Ends the programs of this prefix, and of no other.
stop_wine() { wineserver -k 2> /dev/null || :; wineserver -w; }
