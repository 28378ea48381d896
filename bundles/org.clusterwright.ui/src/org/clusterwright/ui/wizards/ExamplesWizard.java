package org.clusterwright.ui.wizards;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.DesignFolder;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IProject;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.Status;
import org.eclipse.jface.viewers.IStructuredSelection;
import org.eclipse.jface.wizard.Wizard;
import org.eclipse.ui.INewWizard;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.ide.IDE;

/** Copies one of the examples to a file and opens it. */
public final class ExamplesWizard extends Wizard implements INewWizard {
	private final ExamplesPage page = new ExamplesPage();

	@Override
	public void init(IWorkbench workbench, IStructuredSelection selection) {
		setWindowTitle(Messages.example_window);
	}

	@Override
	public void addPages() {
		addPage(page);
	}

	@Override
	public boolean performFinish() {
		return page.finish();
	}

	private static void create(ExampleDesign example, IProject project, IProgressMonitor monitor) throws CoreException {
		DesignFiles.newProject(project, Optional.empty(), monitor);
		write(example, project.getFile(example.fileName()), monitor);
	}

	/** Writes an example into a file that is not there yet. */
	public static void write(ExampleDesign example, IFile file, IProgressMonitor monitor) throws CoreException {
		file.create(example.text().getBytes(StandardCharsets.UTF_8), IResource.NONE, monitor);
	}

	/** Opens an example beside the user's other designs. A copy from before is reused, also one in the workspace. */
	public static void openInDesignFolder(ExampleDesign example, IWorkbenchPage workbenchPage) throws CoreException {
		IFile earlier = ResourcesPlugin.getWorkspace().getRoot().getProject(example.id()).getFile(example.fileName());
		if (earlier.exists() && !earlier.isLinked()) {
			open(example, workbenchPage);
			return;
		}
		Path file = DesignFolder.usual().resolve(example.id() + "-example").resolve(example.fileName());
		try {
			if (!Files.exists(file)) {
				NewDesign.save(example.text(), file);
			}
		} catch (IOException e) {
			throw new CoreException(Status.error(IoMessages.of(e), e));
		}
		DesignFiles.open(file, workbenchPage);
	}

	/** Opens an example without asking: in its project, which is made where it is not there yet, or was closed. */
	public static void open(ExampleDesign example, IWorkbenchPage workbenchPage) throws CoreException {
		IProject project = ResourcesPlugin.getWorkspace().getRoot().getProject(example.id());
		if (!project.exists()) {
			create(example, project, null);
		} else if (!project.isOpen()) {
			project.open(null);
		}
		IFile file = project.getFile(example.fileName());
		if (!file.exists()) {
			write(example, file, null);
		}
		IDE.openEditor(workbenchPage, file, true);
	}
}
