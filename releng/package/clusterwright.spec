# The runtime and the jars are packed as they are.
%global __os_install_post %{nil}
%global _build_id_links none
%global _binary_payload w6.gzdio
%global desktop ("%{product_name}" == "clusterwright")

Name: %{product_name}
Version: %{product_version}
Release: 1
License: %{product_licenses}
AutoReqProv: no
%if %{desktop}
Summary: Workbench for high-availability clusters
Requires: libgtk-3.so.0()(64bit), libGL.so.1()(64bit), libXtst.so.6()(64bit), fontconfig, findutils, gawk, util-linux
%else
Summary: Command line for high-availability clusters
Requires: findutils, gawk
Recommends: fontconfig
Conflicts: clusterwright
%endif

%description
Turns one design into every configuration file of every node, checks it,
exports offline installers and watches the running cluster over SSH.

%install
cp -al "%{tree}/." "%{buildroot}"

%if %{desktop}
%postun
# The desktop keeps its caches here when root runs it.
if [ "$1" = 0 ]; then
  rm -rf /usr/share/clusterwright/desktop/configuration
  rmdir /usr/share/clusterwright/desktop /usr/share/clusterwright 2> /dev/null || :
fi
%endif

%files
%defattr(-,root,root,-)
%license /usr/share/licenses/%{name}
%doc /usr/share/doc/%{name}
/usr/bin/clusterwright
/usr/lib/clusterwright
/usr/share/clusterwright
/usr/share/bash-completion/completions/clusterwright
/usr/share/fish/vendor_completions.d/clusterwright.fish
/usr/share/man/man1/clusterwright.1.gz
/usr/share/zsh/site-functions/_clusterwright
%if %{desktop}
/usr/share/applications/clusterwright.desktop
/usr/share/icons/hicolor/*/apps/clusterwright.*
/usr/share/mime/packages/clusterwright.xml
%endif
