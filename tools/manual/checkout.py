"""Brings what the manual links to outside docs/ onto the site, so that those links need no repository.

Links are written for GitHub, relative to the page's place in the checkout. The Markdown files at the top of the
checkout become pages. Any other file gets a page that shows it and offers it for download, and a directory a listing.
"""

import logging
import posixpath
import re
from pathlib import Path
from urllib.parse import quote, unquote, urlsplit

from github_markdown import tokens_of
from markdown import Extension
from markdown.treeprocessors import Treeprocessor
from mkdocs.structure.files import File, InclusionLevel

log = logging.getLogger("mkdocs.hooks")

# Set for each build and page, because MkDocs gives a Markdown extension neither.
root = Path()
current = None


def on_config(config):
    global root
    root = Path(config.config_file_path).parent
    config.markdown_extensions.append(CheckoutLinks())


def on_files(files, config):
    for page in sorted(root.glob("*.md")):
        files.append(generated(config, page.name, page.read_text("utf-8"), InclusionLevel.INCLUDED))
    for path in sorted({target for file in files.documentation_pages() for target in targets_of(file)}):
        if not is_in_checkout(path) or path.startswith("docs/") or files.get_file_from_path(page_of(path)):
            continue
        if (root / path).is_dir():
            files.append(generated(config, path, listing(path), InclusionLevel.NOT_IN_NAV))
        else:
            files.append(generated(config, path, view(path), InclusionLevel.NOT_IN_NAV))
            files.append(File.generated(config, download_of(path), abs_src_path=str(root / path)))


def on_serve(server, **_):
    for page in root.glob("*.md"):
        server.watch(str(page))


def on_page_markdown(_markdown, page, **_):
    global current
    current = page.file
    if current.inclusion is InclusionLevel.NOT_IN_NAV:
        page.meta["hide"] = ["navigation", "toc"]


def generated(config, path, markdown, inclusion):
    file = File.generated(config, page_of(path), content=markdown, inclusion=inclusion)
    file.checkout_path = path
    return file


def view(path):
    name = posixpath.basename(path)
    text = (root / path).read_text("utf-8")
    fence = "`" * max(3, 1 + max(map(len, re.findall("`+", text)), default=0))
    download = posixpath.relpath(download_of(path), posixpath.dirname(page_of(path)))
    code = f"{fence}{name.rpartition('.')[2]}\n{text.rstrip()}\n{fence}"
    return f"# {name}\n\nThis is the file `{path}`, which you can [download]({quote(download)}).\n\n{code}\n"


def listing(path):
    names = sorted(entry.name + "/" * entry.is_dir() for entry in (root / path).iterdir() if entry.name != "target")
    return f"# {path}\n\nThis directory of the repository contains:\n\n" + "".join(f"- `{name}`\n" for name in names)


def page_of(path):
    """Where a file or directory of the checkout is among the site's sources."""
    if path == "docs" or path.startswith("docs/"):
        return posixpath.relpath(f"{path}/README.md" if (root / path).is_dir() else path, "docs")
    if path.endswith(".md") and "/" not in path:
        # docs/README.md is the home page.
        return "overview.md" if path == "README.md" else path.lower()
    return f"source/{visible(path)}.md"


def download_of(path):
    return f"files/{visible(path)}"


def visible(path):
    """Web servers hide names that begin with a dot."""
    return re.sub(r"(^|/)\.", r"\1_", path)


def is_in_checkout(path):
    return path.split("/")[0] != ".." and (root / path).exists()


def checkout_path(file):
    return getattr(file, "checkout_path", f"docs/{file.src_uri}")


def target_of(file, link):
    """The path in the checkout to which a link leads, or None if it leaves the checkout or stays on its page."""
    url = urlsplit(link)
    if url.scheme or url.netloc or not url.path:
        return None
    return posixpath.normpath(posixpath.join(posixpath.dirname(checkout_path(file)), unquote(url.path))).lstrip("/")


def targets_of(file):
    links = (token.attrs["href"] for token in tokens_of(file.content_string) if token.type == "link_open")
    return filter(None, (target_of(file, link) for link in links))


class CheckoutLinks(Extension):
    def extendMarkdown(self, md):
        md.treeprocessors.register(Rewriter(md), "checkout_links", 10)


class Rewriter(Treeprocessor):
    """Turns links within the checkout into links between the site's sources, which MkDocs then checks."""

    def run(self, tree):
        if current.inclusion is InclusionLevel.NOT_IN_NAV:
            return
        for tag, attribute in (("a", "href"), ("img", "src")):
            for element in tree.iter(tag):
                link = element.get(attribute, "")
                if (target := target_of(current, link)) is None:
                    continue
                if not is_in_checkout(target):
                    log.warning("%s: the link to %s leads nowhere", checkout_path(current), link)
                    element.tag = "span"
                    continue
                _, hash_sign, anchor = link.partition("#")
                relative = posixpath.relpath(page_of(target), posixpath.dirname(current.src_uri) or ".")
                element.set(attribute, quote(relative) + hash_sign + anchor)
