package org.clusterwright.ui.history;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

import org.clusterwright.apply.offline.Baseline;
import org.clusterwright.core.editing.session.DocumentEdit;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.compare.TextSide;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.DesignHistory;
import org.clusterwright.ui.design.EditedDesign;
import org.eclipse.compare.CompareConfiguration;
import org.eclipse.compare.CompareEditorInput;
import org.eclipse.compare.CompareUI;
import org.eclipse.compare.ITypedElement;
import org.eclipse.compare.contentmergeviewer.TextMergeViewer;
import org.eclipse.compare.structuremergeviewer.DiffNode;
import org.eclipse.compare.structuremergeviewer.ICompareInput;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.viewers.Viewer;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.ui.IWorkbenchPage;

/** The compare editor on a design and other versions of it. Restoring one is an edit, which can be undone. */
public final class VersionsInput extends CompareEditorInput {
	private final IWorkbenchPage page;
	private final IFile design;
	private final String current;
	private final Callable<List<Baseline>> reader;
	private List<Baseline> versions;
	private Pair pair;

	private static final class Pair extends DiffNode {
		Pair(ITypedElement left, ITypedElement right) {
			super(left, right);
		}

		void show(ITypedElement right) {
			setRight(right);
			fireChange();
		}
	}

	private VersionsInput(IWorkbenchPage page, IFile design, String current, Callable<List<Baseline>> reader) {
		super(new CompareConfiguration());
		this.page = page;
		this.design = design;
		this.current = current;
		this.reader = reader;
		setTitle(NLS.bind(HistoryMessages.title, design.getName()));
		CompareConfiguration configuration = getCompareConfiguration();
		configuration.setProperty(CompareConfiguration.MIRRORED, false);
		configuration.setLeftEditable(false);
		configuration.setRightEditable(false);
		configuration.setLeftLabel(design.getName());
		configuration.setRightLabel(HistoryMessages.other);
	}

	/** @param reader is called in the background, and gives at least one version or says why not */
	public static void open(IWorkbenchPage page, IFile design, String current, Callable<List<Baseline>> reader) {
		CompareUI.openCompareEditorOnPage(new VersionsInput(page, design, current, reader), page);
	}

	@Override
	protected Object prepareInput(IProgressMonitor monitor) {
		try {
			versions = reader.call();
			pair = new Pair(side(current), side(versions.getFirst().text()));
		} catch (Exception e) {
			setMessage(e instanceof IOException failure ? IoMessages.of(failure) : e.getMessage());
		}
		return pair;
	}

	private TextSide side(String text) {
		return new TextSide(design.getName(), text, NativeSyntax.PLAIN, Set.of());
	}

	@Override
	public Viewer findContentViewer(Viewer old, ICompareInput input, Composite parent) {
		return old instanceof TextMergeViewer ? old : new TextMergeViewer(parent, getCompareConfiguration());
	}

	/** The platform would describe each difference in the words of a merge, as in "incoming deletion". */
	@Override
	public void setStatusMessage(String message) {
		super.setStatusMessage(null);
	}

	@Override
	public Control createContents(Composite parent) {
		Composite area = new Composite(parent, SWT.NONE);
		GridLayoutFactory.swtDefaults().numColumns(4).applyTo(area);
		new Label(area, SWT.NONE).setText(HistoryMessages.version);
		Combo choice = new Combo(area, SWT.READ_ONLY);
		choice.setData("org.clusterwright.id", "history.version");
		choice.setItems(versions.stream().map(Baseline::name).toArray(String[]::new));
		choice.select(0);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(choice);
		Button restore = new Button(area, SWT.PUSH);
		restore.setData("org.clusterwright.id", "history.restore");
		restore.setText(HistoryMessages.restore);
		restore.addListener(SWT.Selection, _ -> restore(versions.get(choice.getSelectionIndex()).text()));
		Label same = new Label(area, SWT.NONE);
		same.setText(Messages.compare_same);
		same.setVisible(versions.getFirst().text().equals(current));
		choice.addListener(SWT.Selection, _ -> {
			String text = versions.get(choice.getSelectionIndex()).text();
			same.setVisible(text.equals(current));
			pair.show(side(text));
		});
		GridDataFactory.fillDefaults().grab(true, true).span(4, 1).applyTo(super.createContents(area));
		return area;
	}

	private void restore(String text) {
		DesignFiles.edit(design, page);
		EditedDesign.of(page.getActiveEditor()).filter(editor -> editor.file().equals(Optional.of(design)))
				.ifPresent(editor -> {
					editor.commitTyping();
					IDocument document = editor.document();
					if (!document.get().equals(text)) {
						DocumentEdit.apply(document, List.of(new Replacement(0, document.getLength(), text)));
						DesignHistory.name(document, Action.removeMnemonics(HistoryMessages.restore));
					}
					page.closeEditor(page.findEditor(this), false);
				});
	}
}
