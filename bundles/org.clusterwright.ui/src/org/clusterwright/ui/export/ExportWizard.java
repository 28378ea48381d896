package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.apply.offline.Delivery;
import org.clusterwright.core.bundle.export.BundleRequest;
import org.clusterwright.core.bundle.export.BundleTime;
import org.clusterwright.core.bundle.export.EarlierSource;
import org.clusterwright.core.bundle.export.SiteFolder;
import org.clusterwright.core.bundle.export.VersionFolders;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.Waiting;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.ExportChoices;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.generate.ReadyDesign;
import org.eclipse.core.resources.IFile;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.dialogs.PageChangingEvent;
import org.eclipse.jface.viewers.IStructuredSelection;
import org.eclipse.jface.wizard.IWizardContainer;
import org.eclipse.jface.wizard.Wizard;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IExportWizard;
import org.eclipse.ui.IWorkbench;

/**
 * Asks whether bundles are for a first installation or a change, where they go and what becomes of secrets. It always
 * ends on the packing list, and writes the plan that the editor shows.
 */
public final class ExportWizard extends Wizard implements IExportWizard {
	/** Null if there is nothing to export. */
	private ExportSource source;
	private Optional<ExportChoices> carriedOver = Optional.empty();
	private String complaint = Messages.export_noDesign;
	private TargetPage target;
	private SecretsPage secrets;
	private PackingPage packing;

	public ExportWizard() {
		setWindowTitle(Messages.export_window);
		setHelpAvailable(false);
		setNeedsProgressMonitor(true);
	}

	/** @param choices those of a wizard that had to begin again */
	static ExportWizard of(OpenDesign design, ReadyDesign.Ready ready, Optional<ExportChoices> choices) {
		ExportWizard wizard = new ExportWizard();
		wizard.source = new ExportSource(design, ready);
		wizard.carriedOver = choices;
		return wizard;
	}

	/** From File &gt; Export: the active design is meant. */
	@Override
	public void init(IWorkbench workbench, IStructuredSelection selection) {
		if (workbench.getActiveWorkbenchWindow() != null) {
			ActiveDesign.meant(workbench.getActiveWorkbenchWindow().getActivePage()).ifPresent(this::use);
		}
	}

	private void use(OpenDesign design) {
		ExportSource.catchUpWithFile(design);
		ReadyDesign.awaitCheck(design);
		switch (ReadyDesign.despiteDangers(design)) {
			case ReadyDesign.Ready ready -> source = new ExportSource(design, ready);
			case ReadyDesign.NotReady not -> complaint = not.reason();
		}
	}

	@Override
	public void addPages() {
		if (source == null) {
			addPage(new NothingPage(complaint));
			return;
		}
		ExportChoices last = carriedOver.orElseGet(() -> LastWritten.exportChoices(file()));
		Path folder = last.folder().orElseGet(() -> DesignFiles.output(file(), "-bundles"));
		target = new TargetPage(source, folder, last, carriedOver.isPresent() ? last.since() : lastExport(folder),
				carriedOver.isPresent());
		secrets = new SecretsPage(source.ready(), last);
		packing = new PackingPage(this, last);
		addPage(target);
		addPage(secrets);
		addPage(packing);
	}

	private Optional<Path> lastExport(Path folder) {
		Optional<Path> written = LastWritten.bundles(file());
		return Waiting.on(ExportMessages.readingEarlier, canceled -> written.or(() -> Optional
				.of(new VersionFolders(folder).newest()).filter(EarlierSource::hasDesign))).orElse(written);
	}

	@Override
	public void setContainer(IWizardContainer container) {
		super.setContainer(container);
		if (container instanceof WizardDialog dialog) {
			dialog.addPageChangingListener(this::leave);
		}
	}

	/** Mistakes are found on their own page, and before anything is collected. */
	private void leave(PageChangingEvent event) {
		if (event.getCurrentPage() == target && event.getTargetPage() == secrets) {
			event.doit = prepare();
		} else if (event.getCurrentPage() == secrets && event.getTargetPage() == packing) {
			event.doit = secrets.accept();
		}
	}

	private boolean prepare() {
		try {
			Optional<Delivery> delivery = source.prepare(getShell(), target.since(), target.directory());
			delivery.ifPresent(packing::use);
			if (delivery.isEmpty() && source.hasChanged()) {
				beginAgain();
			}
			return delivery.isPresent();
		} catch (IOException e) {
			// The reasons can be longer than the page's message.
			MessageDialog.openError(getShell(), getWindowTitle(),
					ExportMessages.changeRefused + "\n\n" + IoMessages.of(e));
			return false;
		}
	}

	@Override
	public boolean canFinish() {
		return source != null && getContainer().getCurrentPage() == packing && super.canFinish();
	}

	@Override
	public boolean performFinish() {
		if (source.hasChanged()) {
			beginAgain();
			return false;
		}
		Delivery delivery = packing.delivery();
		long version = Delivery.versionOf(delivery.design());
		BundleRequest request;
		try {
			request = new BundleRequest(file().getName(), delivery.design(), delivery.plan(), target.nodes(),
					target.format(), new VersionFolders(target.directory()).next(version), packing.fields().folder(),
					secrets.seal(), secrets.signer(), BundleTime.of(System.getenv(), version), Optional.empty())
					.with(SiteFolder.withProgram(System.getenv()));
		} catch (IllegalArgumentException e) {
			packing.setErrorMessage(e.getMessage());
			return false;
		}
		IFile file = file();
		ExportChoices choices = choices();
		Optional<Path> values = secrets.file();
		Shell parent = getShell().getParent().getShell();
		new ExportJob(request, delivery, parent, source.unsaved(), choices.isOnline(), (written, uncollected) -> {
			LastWritten.rememberUncollected(file, uncollected);
			LastWritten.rememberExport(file, choices);
			LastWritten.rememberBundles(file, written, choices.format(), choices.collected(), values);
		}).schedule();
		return true;
	}

	/** The nodes, the secrets and the packing list may all be others now. */
	private void beginAgain() {
		Shell shell = getShell();
		Shell parent = shell.getParent().getShell();
		ExportChoices choices = choices();
		MessageDialog.openInformation(shell, getWindowTitle(), NLS.bind(ExportMessages.changed, file().getName()));
		shell.getDisplay().asyncExec(() -> {
			if (!shell.isDisposed()) {
				shell.close();
				ExportHandler.export(source.design(), parent, Optional.of(choices));
			}
		});
	}

	ExportChoices choices() {
		return new ExportChoices(Optional.of(target.directory()), target.format(), target.since(),
				packing.folder(false), packing.folder(true), packing.fields().sources(), packing.fields().also(),
				secrets.isSealing(), secrets.signature().key(), isOnline());
	}

	boolean isOnline() {
		return target.isOnline();
	}

	IFile file() {
		return source.ready().file();
	}

	SecretsPage secrets() {
		return secrets;
	}
}
