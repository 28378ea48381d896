# it's "quoted"; } resource evil { $(reboot) `reboot`
resource one {
	protocol        B;
	# The block device that applications use.
	device          /dev/drbd0;
	flexible-meta-disk internal;

	handlers {
		fence-peer      "/usr/lib/drbd/rhcs_fence";
	}

	syncer {
		rate            300K;
		use-rle;
	}

	# One section per host, named as in `uname -n`: its replication address, with a port unique to this resource,
	# and its backing disk.
	on a {
		address         10.0.0.1:7789;
		disk            /dev/vg/one;
	}
	on b {
		address         10.0.0.2:7789;
		disk            /dev/vg/one;
	}
}
