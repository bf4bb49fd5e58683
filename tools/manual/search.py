"""Ranks the pages for users above those for contributors, and makes the rows of tables readable in search results."""

import re

from mkdocs.plugins import CombinedEvent, event_priority

# The first pattern that matches a page gives its weight, and 0 keeps the page out of the search.
WEIGHTS = {
    r"source/(examples|charts)/.*\.yaml\.md": 0.1,
    r"source/.*|README\.md": 0,
    r"(internals|decisions)/.*|(changelog|contributing|releasing)\.md": 0.05,
    r"runbooks/.*|reference/bench\.md": 0.5,
    r".*": 1,
}


def on_page_markdown(_markdown, page, **_):
    weight = next(weight for pattern, weight in WEIGHTS.items() if re.fullmatch(pattern, page.file.src_uri))
    page.meta["search"] = {"boost": weight} if weight else {"exclude": True}


# The search plugin reads the page between these two. A result shows paragraphs, but of a table only scraps.
@event_priority(50)
def rows_as_paragraphs(_context, page, **_):
    page.with_tables = page.content
    page.content = re.sub(r"</t[dh]>\s*<t[dh][^>]*>", " | ", page.content)
    page.content = page.content.replace("<tr>", "<p>").replace("</tr>", "</p>")


@event_priority(-50)
def restore_tables(_context, page, **_):
    page.content = page.with_tables


on_page_context = CombinedEvent(rows_as_paragraphs, restore_tables)
