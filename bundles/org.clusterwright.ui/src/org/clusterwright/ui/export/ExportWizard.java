package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.export.BundleRequest;
import org.clusterwright.core.export.BundleTime;
import org.clusterwright.core.write.SecretFile;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.generate.ReadyDesign;
import org.eclipse.jface.viewers.IStructuredSelection;
import org.eclipse.jface.wizard.Wizard;
import org.eclipse.ui.IExportWizard;
import org.eclipse.ui.IWorkbench;

/** Asks where bundles go, of which nodes, in which format, and what becomes of secrets; writes the plan that was shown when it was opened. */
public final class ExportWizard extends Wizard implements IExportWizard {
	private Optional<ReadyDesign.Ready> design = Optional.empty();
	private OpenDesign source;
	private String complaint = Messages.export_noDesign;
	private TargetPage target;
	private SecretsPage secrets;

	public ExportWizard() {
		setWindowTitle(Messages.export_window);
		setHelpAvailable(false);
	}

	static ExportWizard of(OpenDesign source, ReadyDesign design) {
		ExportWizard wizard = new ExportWizard();
		wizard.source = source;
		wizard.use(design);
		return wizard;
	}

	/** From File &gt; Export: the active design is meant. */
	@Override
	public void init(IWorkbench workbench, IStructuredSelection selection) {
		if (workbench.getActiveWorkbenchWindow() != null) {
			ActiveDesign.meant(workbench.getActiveWorkbenchWindow().getActivePage()).ifPresent(d -> {
				source = d;
				use(ReadyDesign.of(d));
			});
		}
	}

	private void use(ReadyDesign found) {
		switch (found) {
			case ReadyDesign.Ready ready -> design = Optional.of(ready);
			case ReadyDesign.NotReady not -> complaint = not.reason();
		}
	}

	@Override
	public void addPages() {
		if (design.isEmpty()) {
			addPage(new NothingPage(complaint));
			return;
		}
		target = new TargetPage(design.get());
		secrets = new SecretsPage(design.get());
		addPage(target);
		addPage(secrets);
		addPage(new PackingPage(design.get(), target, secrets));
	}

	@Override
	public boolean canFinish() {
		return design.isPresent() && super.canFinish();
	}

	@Override
	public boolean performFinish() {
		ReadyDesign.Ready ready = design.orElseThrow();
		BundleRequest request;
		try {
			List<String> doubts = secrets.file().isEmpty() ? List.of() : SecretFile.read(secrets.file().get()).warnings();
			if (!doubts.isEmpty() && !DecisionDialog.confirms(getShell(), getWindowTitle(), String.join("\n\n", doubts), Messages.export_secretsAsWritten)) {
				return false;
			}
			long version = ready.snapshot().effective().orElseThrow().version().value();
			BundleRequest unsigned = new BundleRequest(ready.file().getName(), ready.snapshot().design(), ready.plan(), target.nodes(), target.format(), target.directory(), target.packages(),
					secrets.seal(), BundleTime.of(System.getenv(), version)).withManagedOnly(target.isManagedOnly());
			request = secrets.signature().signer().map(unsigned::signedBy).orElse(unsigned);
		} catch (IOException | IllegalArgumentException e) {
			secrets.setErrorMessage(e.getMessage());
			getContainer().showPage(secrets);
			return false;
		}
		Optional<Path> used = secrets.file();
		Optional<BundleRequest> agreed = new EarlierBundles(source, getShell()).settle(request);
		Optional<String> unsaved = source.edited().filter(EditedDesign::isTextDirty).map(OpenDesign::name);
		agreed.ifPresent(r -> new ExportJob(r, getShell().getParent().getShell(), unsaved, written -> LastWritten.rememberBundles(ready.file(), written, r.format(), r.packages(), used)).schedule());
		return agreed.isPresent();
	}
}
