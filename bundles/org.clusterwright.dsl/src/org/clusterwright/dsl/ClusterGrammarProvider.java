package org.clusterwright.dsl;

import com.google.inject.Inject;
import com.google.inject.Singleton;
import com.google.inject.name.Named;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.eclipse.emf.common.util.URI;
import org.eclipse.emf.ecore.resource.Resource;
import org.eclipse.emf.ecore.resource.URIConverter;
import org.eclipse.emf.ecore.resource.impl.ExtensibleURIConverterImpl;
import org.eclipse.xtext.Constants;
import org.eclipse.xtext.resource.ClasspathUriUtil;
import org.eclipse.xtext.resource.XtextResourceSet;
import org.eclipse.xtext.resource.impl.BinaryGrammarResourceFactoryImpl;
import org.eclipse.xtext.service.GrammarProvider;

/** Reads the grammar as a plain stream. Xtext's way through a URL makes the command line index all of its jar. */
@Singleton
class ClusterGrammarProvider extends GrammarProvider {

	@Inject
	ClusterGrammarProvider(@Named(Constants.LANGUAGE_NAME) String language) {
		super(language, GrammarSet::new);
	}

	private static final class GrammarSet extends XtextResourceSet {

		GrammarSet() {
			setURIConverter(new ExtensibleURIConverterImpl(List.of(), List.of()));
		}

		@Override
		public URIConverter getURIConverter() {
			return uriConverter;
		}

		@Override
		public Resource getResource(URI uri, boolean load) {
			Resource known = super.getResource(uri, false);
			if (known != null || !ClasspathUriUtil.isClasspathUri(uri)) {
				return known;
			}
			Resource grammar = new BinaryGrammarResourceFactoryImpl().createResource(uri);
			getResources().add(grammar);
			try (InputStream in = ClusterGrammarProvider.class.getResourceAsStream(uri.path())) {
				grammar.load(new BufferedInputStream(in), null);
			} catch (IOException e) {
				throw new UncheckedIOException(e);
			}
			return grammar;
		}
	}
}
