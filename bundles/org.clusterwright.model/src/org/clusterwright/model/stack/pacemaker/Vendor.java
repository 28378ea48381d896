package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.stream.Stream;

/** Who makes a distribution. What all of its releases share is here. */
public enum Vendor {
	EL("EL", PackageFamily.EL, new NetworkManager()),
	DEBIAN("Debian ", PackageFamily.DEBIAN, new Ifupdown()),
	UBUNTU("Ubuntu ", PackageFamily.DEBIAN, new Netplan()),
	/** Unknown. Its parts only give a design the words to describe a system; none of their files is generated. */
	OTHER("the nodes' system", PackageFamily.EL, new NetworkManager());

	private final String titlePrefix;
	private final PackageFamily family;
	private final NetworkSystem network;

	Vendor(String titlePrefix, PackageFamily family, NetworkSystem network) {
		this.titlePrefix = titlePrefix;
		this.family = family;
		this.network = network;
	}

	String title(String release) {
		return titlePrefix + release;
	}

	/** Its name in a sentence. */
	public String label() {
		return titlePrefix.strip();
	}

	public PackageFamily family() {
		return family;
	}

	NetworkSystem network() {
		return network;
	}

	/** Its releases, oldest first. */
	public List<Distribution> releases() {
		return Stream.of(Distribution.values()).filter(distribution -> distribution.vendor() == this).toList();
	}
}
