package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

import org.clusterwright.apply.offline.Delivery;
import org.clusterwright.core.bundle.export.EarlierSource;
import org.clusterwright.core.bundle.export.VersionFolders;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.DecisionDialog.Answer;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.Waiting;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.editor.source.SourcePage;
import org.clusterwright.ui.generate.ReadyDesign;
import org.clusterwright.ui.work.SlowWork;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.PlatformUI;

/** The design that is being exported, as its editor shows it. Only raising its version changes it. */
final class ExportSource {
	private static final String RAISE = "earlier.raise";
	private static final String KEEP = "earlier.export";

	private OpenDesign design;
	private ReadyDesign.Ready ready;

	ExportSource(OpenDesign design, ReadyDesign.Ready ready) {
		this.design = design;
		this.ready = ready;
	}

	/** An editor only looks at its file when it is activated, and it may have had the focus all the time. */
	static void catchUpWithFile(OpenDesign design) {
		if (design.edited().isPresent()) {
			EditedDesign editor = design.edited().get();
			editor.commitTyping();
			SourcePage source = editor.part().getAdapter(SourcePage.class);
			if (source != null) {
				source.catchUpWithFile();
			}
		}
	}

	OpenDesign design() {
		return design;
	}

	ReadyDesign.Ready ready() {
		return ready;
	}

	/** Whether the design is another by now, such as after a change of its file while packages were collected. */
	boolean hasChanged() {
		catchUpWithFile(design);
		return !(ReadyDesign.awaitCheck(design)
				&& ReadyDesign.despiteDangers(design) instanceof ReadyDesign.Ready now
				&& now.snapshot().design().text().equals(ready.snapshot().design().text()));
	}

	/** The design's name, if its file lacks what is exported. */
	Optional<String> unsaved() {
		return design.edited().filter(EditedDesign::isTextDirty).map(OpenDesign::name);
	}

	/**
	 * Reads what a change starts from, offers to raise a version that is taken, and plans the change.
	 *
	 * @param since empty for a first installation
	 * @return empty if the user cancels
	 * @throws IOException with the reasons why that change cannot be exported
	 */
	Optional<Delivery> prepare(Shell shell, Optional<Path> since, Path folder) throws IOException {
		if (since.isEmpty() && ready.snapshot().design().hasErrors()) {
			throw new IOException(ReadyDesign.refusing(ready.snapshot()).reason());
		}
		Optional<ParsedDesign> earlier = since.isEmpty() ? Optional.empty() : SlowWork.await(
				ExportMessages.readingEarlier, () -> EarlierSource.read(since.get(), DesignServices.language()));
		if (since.isPresent() && earlier.isEmpty()) {
			return Optional.empty();
		}
		Delivery asShown = firstInstallation();
		Optional<OptionalLong> taken = Waiting.on(Messages.export_comparing,
				_ -> asShown.versionToExceed(new VersionFolders(folder), earlier));
		if (taken.isEmpty() || taken.get().isPresent() && !settleVersion(shell, taken.get().getAsLong())) {
			return Optional.empty();
		}
		Delivery settled = firstInstallation();
		return earlier.isEmpty() ? Optional.of(settled) : SlowWork.await(ExportMessages.planning,
				() -> settled.since(earlier.get(), DesignServices.language()));
	}

	private Delivery firstInstallation() {
		return new Delivery(ready.snapshot().design(), ready.plan());
	}

	/** False if the user cancels. */
	private boolean settleVersion(Shell shell, long taken) {
		long now = Delivery.versionOf(ready.snapshot().design());
		String text = NLS.bind(taken == now ? Messages.export_sameVersion : Messages.export_lowerVersion,
				String.valueOf(taken), String.valueOf(now));
		String answer = DecisionDialog.ask(shell, MessageDialog.WARNING, Messages.export_window, text,
				new Answer(RAISE, NLS.bind(Messages.export_raise, String.valueOf(taken + 1))),
				new Answer(KEEP, NLS.bind(Messages.export_keep, String.valueOf(now))),
				new Answer("earlier.cancel", IDialogConstants.CANCEL_LABEL));
		return answer.equals(KEEP) || answer.equals(RAISE) && raise(shell, taken + 1);
	}

	private boolean raise(Shell shell, long version) {
		// The wizard's pages were made for the old text, and saving would overwrite a newer file.
		if (hasChanged()) {
			return false;
		}
		design = inEditor();
		design.edited().ifPresent(editor -> editor.session().ifPresent(session -> {
			session.edit(cluster -> cluster.setVersion(version), _ -> { });
			session.finishEdits();
			// The file then has the version that the bundles get.
			editor.part().getSite().getPage().saveEditor(editor.part(), false);
		}));
		Optional<ReadyDesign.Ready> raised = ReadyDesign
				.orSay(design, shell, Messages.export_window, ReadyDesign::despiteDangers)
				.filter(now -> Delivery.versionOf(now.snapshot().design()) == version);
		ready = raised.orElse(ready);
		return raised.isPresent();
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
