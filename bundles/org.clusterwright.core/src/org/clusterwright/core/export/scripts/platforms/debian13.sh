# include pacemaker

debian_release=13
# include debian
