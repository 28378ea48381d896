# include pacemaker

debian_release=@RELEASE@
# include debian
