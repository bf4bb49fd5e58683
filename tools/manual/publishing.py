"""Adds what the Markdown cannot say: the registry, the repository, the icon, and the script that draws diagrams."""

import os
import re
import subprocess
from pathlib import Path

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File
from mkdocs.utils import get_relative_url

MERMAID = "assets/mermaid.min.js"


def on_config(config):
    # As repo_url, it would make each reader's browser ask GitHub for the number of stars.
    if url := repository(checkout_of(config)):
        config.extra["social"] = [{"icon": "fontawesome/brands/git-alt", "link": url, "name": "Repository"}]


def on_files(files, config):
    icon = checkout_of(config) / "cli/src/main/resources/dev/kvorum/cli/console/icon.svg"
    style = Path(__file__).with_name("manual.css")
    mermaid = checkout_of(config) / ".tools/site/mermaid.min.js"
    for uri, source in (("assets/icon.svg", icon), ("assets/manual.css", style), (MERMAID, mermaid)):
        if source.exists():
            files.append(File.generated(config, uri, abs_src_path=str(source)))


def on_page_markdown(markdown, page, **_):
    # Whoever makes a release has a registry of their own, and the files of the checkout are shown as they are.
    if not (name := registry()) or re.fullmatch(r"releasing\.md|contributing\.md|source/.*", page.file.src_uri):
        return markdown
    return re.sub(r"\$REGISTRY\b", name, markdown)


def on_page_content(html, page, files, **_):
    if '<pre class="diagram">' not in html or not files.get_file_from_path(MERMAID):
        return html
    script = f'<script src="{get_relative_url(MERMAID, page.url)}"></script>'
    return html.replace('<pre class="diagram">', '<pre class="mermaid">') + script


def checkout_of(config):
    return Path(config.config_file_path).parent


def registry():
    name = os.environ.get("REGISTRY", "").strip().removeprefix("oci://").rstrip("/")
    if not re.fullmatch(r"[\w.:/-]*", name) or "://" in name:
        raise PluginError(f"REGISTRY is '{name}', but must be HOST/PATH, such as registry.example.com/kvorum")
    return name


def repository(checkout):
    """The repository's web address, from GitHub's variables or else from the Git remote, without its credentials."""
    server, name = os.environ.get("GITHUB_SERVER_URL"), os.environ.get("GITHUB_REPOSITORY")
    if server and name:
        return f"{server}/{name}"
    if not (checkout / ".git").exists():
        return None
    remote = subprocess.run(["git", "remote", "get-url", "origin"], cwd=checkout, capture_output=True, text=True)
    address = remote.stdout.strip().rstrip("/").removesuffix(".git")
    if web := re.fullmatch(r"(https?://)(?:[^/]*@)?([^?#]+)", address):
        return web[1] + web[2]
    if ssh := re.fullmatch(r"(?:ssh://)?[\w.-]+@([\w.-]+)(?::\d+/|:/?|/)(.+)", address):
        return f"https://{ssh[1]}/{ssh[2]}"
    return None
