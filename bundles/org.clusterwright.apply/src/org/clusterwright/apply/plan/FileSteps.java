package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.RepositoryFiles;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.repository.VendorRepository;

/** The steps for files that need no more than a reload. */
final class FileSteps {
	private final Draft draft;
	private final ServerSteps servers;

	FileSteps(Draft draft) {
		this.draft = draft;
		servers = new ServerSteps(draft);
	}

	/** NFS's first settings are in place before it first starts, and its last ones can go at any time. */
	static boolean isReadAtBoot(FileChange file) {
		boolean isNewOrGone = file.before().isEmpty() || file.isRemoved();
		return file.kind().needsBoot() && !(isNewOrGone && file.path().startsWith("/etc/nfs.conf"))
				&& !file.isCosmetic() && !SharedDiskSteps.needsNoBoot(file);
	}

	List<FileChange> takeFilesReadAtBoot() {
		return draft.take(file -> isReadAtBoot(file) || file.kind() == FileKind.SBD);
	}

	/** A cluster may keep a secret that others can read, but a change of that file may put a new one there. */
	void refuseNewExposure() {
		for (Finding finding : draft.isRollback() ? List.<Finding>of() : draft.design().parsed().findings()) {
			if (finding.code() == Code.SECRET_READABLE && finding.isError()
					&& !draft.files(file -> file.path().equals(finding.args().getFirst()) && file.before().isPresent()
							&& !file.before().equals(file.after())).isEmpty()) {
				draft.refuse(RefusalCode.DESIGN, finding.message() + ". Correct that before you change the file.");
			}
		}
	}

	/** Old files go in the same step: apt refuses a repository that is listed twice with different key files. */
	void addRepositories() {
		List<FileChange> files = draft.take(file -> RepositoryFiles.isRepositoryFile(file.path()));
		if (files.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.FILES,
				files.stream().allMatch(FileChange::isRemoved) ? "Remove repositories" : "Set up repositories");
		List<String> added = draft.newNodes();
		step.install(files.stream().filter(file -> !added.contains(file.node())).toList());
		// A new node may still have the files of an earlier cluster, with a higher version.
		step.install(files.stream().filter(file -> added.contains(file.node())).toList(), "--older");
		step.activated(files);
		List<String> paths = files.stream().map(FileChange::path).toList();
		for (VendorRepository repository : VendorRepository.all(draft.cluster())) {
			if (RepositoryFiles.of(draft.cluster(), repository).stream()
					.anyMatch(file -> paths.contains(file.path().text()))) {
				String warning = "The nodes will trust the repository " + repository.name() + " at "
						+ repository.url().value() + ". " + repository.rootWarning();
				draft.warn(warning);
				step.note(warning).outlastsRollback("whatever a repository's packages have done as root");
			}
		}
	}

	void addPlainFiles() {
		List<FileChange> files = draft.take(file -> !file.isRemoved() && !isReadAtBoot(file) && switch (file.kind()) {
			case COROSYNC, CIB, CLUSTER_CONF, DRBD, LVM -> false;
			case FIREWALL, SBD -> file.isCosmetic();
			default -> true;
		});
		if (!files.isEmpty()) {
			activate(draft.step(StepKind.FILES, "Install files"), files);
		}
	}

	void addRenewal() throws IOException {
		Optional<FileRenewal> renewal = FileRenewal.of(draft);
		if (renewal.isPresent()) {
			List<FileChange> files = renewal.get().files();
			StepBuilder step = draft.step(StepKind.FILES, draft.isRollback() ? "Restore your own files"
					: "Renew your own files").show(files).add(renewal.get());
			servers.noteReaders(step, files);
			step.activated(files);
		}
	}

	/** What has left the design, and the CIB's copy if the live CIB needs no change. */
	void addRest() {
		List<FileChange> files = draft.take(_ -> true);
		if (!files.isEmpty() && (draft.stepCount() > 0 || !files.stream().allMatch(this::isIdleCopy))) {
			activate(draft.step(StepKind.FILES, files.stream().anyMatch(FileChange::isRemoved)
					? "Remove files that have left the design"
					: "Install the nodes' copy of the CIB"), files);
		}
	}

	/**
	 * Pacemaker never reads the copy; it only tells the next plan which settings came from a design. So a cluster that
	 * was imported as it is needs none, nor one that differs in what the cluster writes itself.
	 */
	private boolean isIdleCopy(FileChange file) {
		return file.kind() == FileKind.CIB && !draft.node(file.node()).isPending(file.path()) && !file.isRemoved()
				&& (file.before().isEmpty() || settings(file.before()).equals(settings(file.after())));
	}

	private static Optional<String> settings(Optional<String> cib) {
		return cib.flatMap(CibElement::parse).map(CibElement::configuration).map(configuration -> {
			configuration.all("nvpair").filter(pair -> CibOwnership.BUILT_IN.of(pair.place()).isClusters())
					.forEach(CibElement::remove);
			return configuration.xml();
		});
	}

	private void activate(StepBuilder step, List<FileChange> files) {
		step.install(files);
		Function<FileKind, List<String>> nodes = kind -> FileChange
				.nodes(files.stream().filter(file -> file.kind() == kind && !file.isCosmetic()).toList());
		List<String> withUnits = FileChange.nodes(files.stream().filter(file -> file.kind() == FileKind.UNIT).toList());
		if (nodes.apply(FileKind.UNIT).isEmpty()) {
			step.run(Risk.NONE, withUnits, "systemctl daemon-reload");
		} else {
			step.reload(Risk.NONE, withUnits, "systemctl daemon-reload");
		}
		if (!draft.isSimulated()) {
			step.reload(Risk.SERVICES.and(Risk.CONNECTIONS).unchecked("loading the kernel's settings"),
					nodes.apply(FileKind.SYSCTL), "sysctl --quiet --system");
			step.reload(Risk.SERVICES.unchecked("a jump of the clock"), nodes.apply(FileKind.CHRONY),
					"systemctl restart chronyd");
		}
		servers.noteReaders(step, files);
		step.activated(files);
	}

	void addReloads(LiveCib cib) {
		DatabaseAccess.addSteps(draft, () -> cib.merge(cib.withoutOwnHolds(), cib.design()).result().graph());
		servers.addReloads();
	}

	void addBootServices() {
		List<String> nodes = new ArrayList<>();
		Map<String, Boolean> wrong = new TreeMap<>();
		boolean isLeft = draft.isSimulated() || draft.state().skips(Skip.PACKAGES);
		for (String name : isLeft ? List.<String>of() : draft.members()) {
			SurveyedNode node = draft.node(name);
			// A new package enables its own units.
			boolean getsPackages = !NodeSetupSteps.missingPackages(draft, name).isEmpty();
			List<BootServices.Service> services = draft.design().bootServices(name).stream()
					.filter(service -> node.startsAtBoot(service.name()).map(on -> on != service.on().value())
							.orElse(getsPackages)).toList();
			services.forEach(service -> wrong.put(service.name(), service.on().value()));
			if (!services.isEmpty() && !draft.needsUpgrade(name) && draft.design().step(name, Procedure.BOOT_SERVICES)
					.isPresent()) {
				nodes.add(name);
			}
		}
		if (!nodes.isEmpty()) {
			StepBuilder step = draft.step(StepKind.SYSTEM, "Set what starts at boot")
					.run(Risk.NONE, nodes, "sh steps/" + Procedure.BOOT_SERVICES);
			wrong.forEach((unit, isOn) -> step.show(unit + " at boot", isOn ? "off" : "on", isOn ? "on" : "off"));
		}
	}
}
