# shellcheck shell=bash
# Prepares the environment of a script that runs dotnet, and puts the pinned programs that scripts/setup has linked on PATH.
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1 DOTNET_GENERATE_ASPNET_CERTIFICATE=false
libraries=$(/sbin/ldconfig -p 2> /dev/null || echo libicuuc libgssapi_krb5)
# Npgsql would try Kerberos first, and print an error about the missing library.
[[ $libraries == *libgssapi_krb5* ]] || export PGGSSENCMODE=disable
# The platform needs no ICU, but the SDK refuses to start on a minimal system without it.
if [[ $libraries != *libicuuc* ]]; then
  export DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1 DOTNET_SYSTEM_GLOBALIZATION_PREDEFINED_CULTURES_ONLY=false
fi

# use_programs LIST
use_programs() {
  local link=${BASH_SOURCE[0]%/*}/../../artifacts/programs/$1
  [[ ${VIDEOPLATFORM_PROGRAMS:-} == distribution || ! -d $link ]] || PATH=$(readlink "$link")/bin:$PATH
}
use_programs tesseract
use_programs platform
