package org.clusterwright.ui.export;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.clusterwright.core.export.BundleRequest;
import org.clusterwright.core.export.BundleTime;
import org.clusterwright.core.export.EarlierExport;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.text.WordList;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.DecisionDialog.Answer;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.Waiting;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.generate.ReadyDesign;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.PlatformUI;

/** Asks before an export replaces bundles with different ones of the same version, or deletes any. */
record EarlierBundles(OpenDesign design, Shell shell) {
	private static final Answer CANCEL = new Answer("earlier.cancel", IDialogConstants.CANCEL_LABEL);
	private static final String RAISE = "earlier.raise";
	private static final String EXPORT = "earlier.export";

	/** What to export, perhaps with a higher version; empty if the user cancels. */
	Optional<BundleRequest> settle(BundleRequest request) {
		return Waiting.until(Messages.export_comparing, CompletableFuture.supplyAsync(() -> EarlierExport.of(request)))
				.flatMap(earlier -> switch (ask(request, earlier)) {
					case RAISE -> raised(request, earlier.version().orElseThrow() + 1);
					case EXPORT -> Optional.of(request);
					default -> Optional.empty();
				});
	}

	private String ask(BundleRequest request, EarlierExport earlier) {
		String deleted = earlier.deleted().isEmpty() ? ""
				: NLS.bind(Messages.export_deletes, WordList.of(earlier.deleted()));
		if (earlier.version().isEmpty()) {
			return deleted.isEmpty() ? EXPORT : DecisionDialog.ask(shell, MessageDialog.WARNING, Messages.export_window,
					deleted, CANCEL, new Answer(EXPORT, Messages.export_andDelete));
		}
		long written = earlier.version().getAsLong();
		long now = Objects.requireNonNullElse(request.design().root().orElseThrow().getVersion(), 1L);
		String text = NLS.bind(written == now ? Messages.export_sameVersion : Messages.export_lowerVersion,
				String.valueOf(written), String.valueOf(now)) + "\n\n" + deleted;
		return DecisionDialog.ask(shell, MessageDialog.WARNING, Messages.export_window, text.strip(),
				new Answer(RAISE, NLS.bind(Messages.export_raise, String.valueOf(written + 1))),
				new Answer(EXPORT, NLS.bind(Messages.export_keep, String.valueOf(now))), CANCEL);
	}

	private Optional<BundleRequest> raised(BundleRequest request, long version) {
		OpenDesign edited = inEditor();
		edited.edited().ifPresent(editor -> editor.session().ifPresent(session -> {
			session.edit(cluster -> cluster.setVersion(version), result -> { });
			session.finishEdits();
			// The file then has the version that the bundles get.
			editor.part().getSite().getPage().saveEditor(editor.part(), false);
		}));
		return ReadyDesign.orSay(edited, shell, Messages.export_window)
				.filter(ready -> Long.valueOf(version).equals(ready.snapshot().root().orElseThrow().getVersion()))
				.map(ready -> new BundleRequest(request.fileName(), ready.snapshot().design(), ready.plan(),
						request.nodes(), request.format(), request.directory(), request.packages(), request.seal(),
						request.signer(), BundleTime.of(System.getenv(), version), request.managedOnly()));
	}

	/** Only an editor can change a design. */
	private OpenDesign inEditor() {
		if (design.edited().isPresent()) {
			return design;
		}
		design.reveal(Place.START);
		return ActiveDesign.meant(PlatformUI.getWorkbench().getActiveWorkbenchWindow().getActivePage())
				.filter(opened -> opened.file().equals(design.file())).orElse(design);
	}
}
