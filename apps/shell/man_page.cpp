#include "apps/shell/man_page.hpp"

#include "actors/inspection/shell_command.hpp"
#include "configs/src/version.hpp"

namespace jindou::shell {

namespace {

/// Escapes `text` so that troff prints it literally.
std::string plain(std::string_view text) {
  std::string res;
  for (auto c : text) {
    if (c == '\\')
      res += "\\e";
    else if (c == '-')
      res += "\\-";
    else if ((c == '.' || c == '\'') && (res.empty() || res.back() == '\n'))
      res += std::string{"\\&"} + c;
    else
      res += c;
  }
  return res;
}

void append_item(std::string& to, std::string_view name,
                 std::string_view text) {
  to += ".TP\n\\fB" + plain(name) + "\\fR\n" + plain(text) + "\n";
}

} // namespace

std::string man_page(const CLI::App& app, std::string_view notes) {
  std::string res
    = R"(.TH JINDOU\-SHELL 1 "" "jindou )" + std::string{configs::version}
      + "\"\n.SH NAME\n"
      + "jindou\\-shell \\- inspect and control a running jindou\\-node\n"
      + ".SH SYNOPSIS\n.B jindou\\-shell\n"
      + "[host:port] [\\-e COMMAND]... [options]\n.SH OPTIONS\n";
  for (auto* x : app.get_options())
    append_item(res, x->get_name(), x->get_description());
  res += ".SH COMMANDS\n";
  auto known = actors::inspection::known_commands();
  for (auto& command : known.all())
    for (auto& x : command.all_forms()) {
      append_item(res, std::string{command.name} + " " + std::string{x.usage},
                  x.sentence);
      res += ".br\nExample: " + plain(x.example) + "\n";
    }
  res += ".SH NOTES\n.nf\n" + plain(notes) + ".fi\n";
  res += ".SH FILES\n";
  append_item(res, "operate.secret, look.secret, moderate.secret",
              "The secrets in the node's data directory. operate.secret allows "
              "all commands. look.secret allows only commands that read. "
              "moderate.secret allows only the commands for moderation.");
  append_item(res, "~/.jindou_shell", "The history of interactive sessions.");
  return res;
}

} // namespace jindou::shell
