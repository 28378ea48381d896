package org.clusterwright.model.effective;

/** What differs between versions of libvirt and virt-install. */
public enum LibvirtDialect {
	V0_9("libvirt 0.9, domain XML"), V9("libvirt 9, domain XML");

	private final String source;

	LibvirtDialect(String source) {
		this.source = source;
	}

	public String source() {
		return source;
	}

	/** Whether a definition spells out what later versions fill in: the emulator, the mouse, port numbers, video memory. */
	public boolean spellsOutDefaults() {
		return this == V0_9;
	}

	/** Whether a guest can have UEFI and an emulated TPM. */
	public boolean hasUefi() {
		return this != V0_9;
	}

	/** Whether virt-install can install a guest that is defined already, which came with its version 3.0. */
	public boolean installsFromDefinition() {
		return this != V0_9;
	}

	/** Whether sizes have the attribute unit, which came with 0.9.11. */
	public boolean hasUnits() {
		return this != V0_9;
	}
}
