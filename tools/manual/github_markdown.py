"""Makes MkDocs read Markdown as GitHub does.

MkDocs' own parser is not CommonMark: it flattens lists that are nested by two spaces, misses those that follow a
paragraph, and keeps the backslash of an escaped pipe in a table. So markdown-it parses each page, and MkDocs gets the
finished tree for its table of contents and its checks. Text that GitHub would drop is a warning, which fails the build.
"""

import html
import logging
import re
from collections import Counter
from xml.etree import ElementTree

import pygments
from markdown import Extension
from markdown.blockparser import BlockParser
from markdown_it import MarkdownIt
from pygments.formatters import HtmlFormatter
from pygments.lexers import TextLexer, get_lexer_by_name
from pygments.util import ClassNotFound

log = logging.getLogger("mkdocs.hooks")

PARSER = MarkdownIt("commonmark").enable(["table", "strikethrough"])
COMMENT = re.compile(r"<!--.*?-->", re.DOTALL)
ALLOWED_HTML = re.compile(r'(<br ?/?>|<a (id|name)="[\w-]+">|</a>|\s)*')
CELL_BORDER = re.compile(r"(?<!\\)\|")


def tokens_of(markdown):
    """All tokens of a page, those inside paragraphs too."""
    for block in PARSER.parse(markdown):
        yield block
        yield from block.children or []


def on_config(config):
    config.markdown_extensions.append(GitHubMarkdown())


def on_page_markdown(markdown, page, **_):
    lines = markdown.split("\n")
    columns = None
    for token in tokens_of(markdown):
        if token.type.startswith("html_") and not ALLOWED_HTML.fullmatch(COMMENT.sub("", token.content)):
            log.warning("%s: GitHub takes %s for HTML; put it in backticks", page.file.src_uri, token.content.strip())
        elif token.type == "table_open":
            columns = cells_in(lines[token.map[0]])
        elif token.type == "tr_open" and cells_in(row := lines[token.map[0]]) > columns:
            log.warning("%s: this row has too many cells; write \\| for a pipe: %s", page.file.src_uri, row)


def cells_in(row):
    return len(CELL_BORDER.split(row.strip("> ").removeprefix("|").removesuffix("|")))


class GitHubMarkdown(Extension):
    def extendMarkdown(self, md):
        md.parser = Parser(md)
        for name in ("normalize_whitespace", "fenced_code_block", "html_block"):
            md.preprocessors.deregister(name)
        for name in ("inline", "prettify"):
            md.treeprocessors.deregister(name)


class Parser(BlockParser):
    def parseDocument(self, lines):
        root = ElementTree.fromstring("<div>" + PARSER.render("\n".join(lines)) + "</div>")
        seen = Counter()
        for heading in root.iter():
            if re.fullmatch("h[1-6]", heading.tag):
                anchor = re.sub(r"[^\w\- ]", "", "".join(heading.itertext()).lower()).replace(" ", "-")
                heading.set("id", f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor)
                seen[anchor] += 1
        return ElementTree.ElementTree(root)


def render_fence(_renderer, tokens, index, _options, _env):
    language, code = tokens[index].info.strip().split(" ")[0], tokens[index].content
    if language == "mermaid":
        return f'<pre class="diagram"><code>{html.escape(code)}</code></pre>\n'
    try:
        lexer = get_lexer_by_name(language)
    except ClassNotFound:
        lexer = TextLexer()
    return pygments.highlight(code, lexer, HtmlFormatter(wrapcode=True))


def render_html(_renderer, tokens, index, _options, _env):
    text = COMMENT.sub("", tokens[index].content)
    return text.replace("<br>", "<br/>") if ALLOWED_HTML.fullmatch(text) else html.escape(text)


PARSER.add_render_rule("fence", render_fence)
PARSER.add_render_rule("html_inline", render_html)
PARSER.add_render_rule("html_block", render_html)
