package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

import org.clusterwright.apply.offline.Delivery;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.core.bundle.export.BundleRequest;
import org.clusterwright.core.bundle.export.MissingItems;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.DesignFiles;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.IStatus;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;

/** Writes the bundles in the background and shows what was written. */
final class ExportJob extends Job {
	static final Object FAMILY = new Object();

	private final BundleRequest request;
	private final Delivery delivery;
	private final Shell shell;
	/** Gets the folder, and what the bundles lack although the nodes cannot download it. */
	private final BiConsumer<Path, Optional<String>> remember;
	private final Optional<String> unsaved;
	private final boolean isOnline;

	/** @param unsaved the design's name, if its file lacks what is exported */
	ExportJob(BundleRequest request, Delivery delivery, Shell shell, Optional<String> unsaved, boolean isOnline,
			BiConsumer<Path, Optional<String>> remember) {
		super(NLS.bind(Messages.export_writing, request.directory()));
		this.request = request;
		this.delivery = delivery;
		this.shell = shell;
		this.remember = remember;
		this.unsaved = unsaved;
		this.isOnline = isOnline;
		setUser(true);
	}

	@Override
	public boolean belongsTo(Object family) {
		return family == FAMILY;
	}

	@Override
	protected IStatus run(IProgressMonitor monitor) {
		try {
			Files.createDirectories(request.directory().getParent());
			BundleExport.Outcome outcome = BundleExport.write(request, delivery.change(), monitor);
			return switch (outcome.result()) {
				case BundleExport.Result.Written written -> finish(written, outcome.shipment().orElseThrow());
				case BundleExport.Result.Refused refused -> Status.error(NLS.bind(Messages.generate_failed, refused.reason()));
			};
		} catch (IOException e) {
			return Status.error(NLS.bind(Messages.generate_failed, e.getMessage()), e);
		}
	}

	private IStatus finish(BundleExport.Result.Written written, Shipment shipment) {
		Optional<String> uncollected = MissingItems.uncollected(shipment).filter(what -> !isOnline);
		remember.accept(written.directory(), uncollected);
		try {
			DesignFiles.refresh(written.directory().getParent());
		} catch (CoreException e) {
			return e.getStatus();
		}
		List<String> notes = new ArrayList<>();
		unsaved.ifPresent(name -> notes.add(NLS.bind(Messages.exported_unsaved, name)));
		notes.addAll(PackingState.summary(delivery, shipment, isOnline, ExportMessages.lacks, ExportMessages.complete));
		uncollected.ifPresent(what -> notes.add(ExportMessages.uncollectedLater));
		if (shipment.isSealed()) {
			notes.add(ExportMessages.keepPassphrase);
		}
		written.warnings().stream().map(PackingState::sentence).forEach(notes::add);
		boolean needsAttention = unsaved.isPresent() || !written.warnings().isEmpty()
				|| !PackingState.missing(delivery, shipment, isOnline).isEmpty();
		Optional<String> warning = uncollected.map(what -> NLS.bind(ExportMessages.uncollectedChosen, what))
				.or(() -> needsAttention ? Optional.of(ExportMessages.attention) : Optional.empty());
		String next = steps(written.archives().get(0).name());
		if (!shell.isDisposed()) {
			shell.getDisplay().asyncExec(() -> {
				if (!shell.isDisposed()) {
					new ExportedDialog(shell, written, this::describe, notes, warning, next).open();
				}
			});
		}
		return Status.OK_STATUS;
	}

	private String steps(String example) {
		List<String> steps = new ArrayList<>(List.of(ExportMessages.stepCarry));
		steps.add(switch (request.format()) {
			case TAR_GZ -> NLS.bind(ExportMessages.stepTar, example);
			case RPM -> NLS.bind(ExportMessages.stepRpm, example);
			case DIRECTORY -> ExportMessages.stepCopy;
		});
		steps.addAll(delivery.firstSteps().lines().toList());
		for (int i = 0; i < steps.size(); i++) {
			steps.set(i, i + 1 + ". " + steps.get(i));
		}
		return String.join("\n", steps);
	}

	private String describe(BundleExport.Archive archive) {
		String name = archive.name().substring(0, archive.name().length() - request.format().suffix().length());
		return request.plan().tree(name).isPresent() ? NLS.bind(ExportMessages.ofNode, name) : ExportMessages.ofCluster;
	}
}
