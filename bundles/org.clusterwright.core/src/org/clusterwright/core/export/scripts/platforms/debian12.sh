# include pacemaker

debian_release=12
# include debian
