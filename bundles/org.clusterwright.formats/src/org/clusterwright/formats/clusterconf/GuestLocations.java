package org.clusterwright.formats.clusterconf;

import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Guests;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;

/** Keeps the definitions of imported guests where rgmanager looks for them. */
record GuestLocations(DesignDraft draft) {
	/** Without a path, rgmanager starts a guest that libvirtd knows. */
	private static final String LIBVIRT = "/etc/libvirt/qemu";

	void find() {
		String usual = draft.effective().guests().definitions().value();
		List<VmService> all = Statements.all(draft.design(), VmService.class);
		// If one has no path, derived paths are left out of cluster.conf, and the others must keep theirs.
		boolean derivable = all.stream().allMatch(vm -> directory(vm).isPresent());
		for (VmService vm : all) {
			String directory = directory(vm).orElse(LIBVIRT);
			boolean moved = !directory.equals(usual) && !vm.getGuest().getStatements().isEmpty() && Guests.isDirectory(directory);
			if (moved) {
				Parameters.set(vm.getGuest(), "defined-in", directory);
			}
			String derived = (moved ? directory : usual) + "/";
			if (derivable && Settings.find(vm, "xmlfile").isEmpty() && Settings.text(vm, "path").filter(p -> p.value().equals(derived)).isPresent()) {
				Parameters.unset(vm, "path");
			}
		}
	}

	private static Optional<String> directory(VmService vm) {
		return Settings.text(vm, "xmlfile").map(f -> f.value().replaceFirst("/[^/]*$", ""))
				.or(() -> Settings.text(vm, "path").map(p -> p.value().replaceFirst("/?(?::.*)?$", "")));
	}
}
