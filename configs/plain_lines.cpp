#include "configs/plain_lines.hpp"

#include "configs/ini_reader.hpp"

#include <algorithm>

namespace jindou::configs {

namespace {

void append_utf8(std::string& out, unsigned code) {
  auto rest = [&](unsigned shift) {
    out += static_cast<char>(0x80u | (code >> shift & 0x3fu));
  };
  if (code < 0x80) {
    out += static_cast<char>(code);
  } else if (code < 0x800) {
    out += static_cast<char>(0xc0u | code >> 6);
    rest(0);
  } else if (code < 0x10000) {
    out += static_cast<char>(0xe0u | code >> 12);
    rest(6);
    rest(0);
  } else {
    out += static_cast<char>(0xf0u | code >> 18);
    rest(12);
    rest(6);
    rest(0);
  }
}

/// Reads pairs of bytes as UTF-16, whose high byte is the one at `high`.
std::string from_utf16(std::string_view text, std::size_t high) {
  auto unit = [&](std::size_t i) {
    return static_cast<unsigned>(static_cast<unsigned char>(text[i + high]))
             << 8
           | static_cast<unsigned char>(text[i + 1 - high]);
  };
  std::string out;
  for (std::size_t i = 0; i + 1 < text.size(); i += 2) {
    auto code = unit(i);
    if (code >> 10 == 0x36 && i + 3 < text.size()
        && unit(i + 2) >> 10 == 0x37) { // two halves of one letter
      i += 2;
      code = 0x10000 + ((code & 0x3ffu) << 10 | (unit(i) & 0x3ffu));
    }
    append_utf8(out, code);
  }
  return out;
}

std::string as_utf8(std::string_view text) {
  if (text.starts_with("\xff\xfe"))
    return from_utf16(text.substr(2), 1);
  if (text.starts_with("\xfe\xff"))
    return from_utf16(text.substr(2), 0);
  return std::string{text.substr(text.starts_with("\xef\xbb\xbf") ? 3 : 0)};
}

/// CR LF and CR become LF.
void unify_ends(std::string& text) {
  auto to = text.begin();
  for (auto i = text.begin(); i != text.end(); ++i) {
    if (*i == '\r' && i + 1 != text.end() && i[1] == '\n')
      ++i;
    *to++ = *i == '\r' ? '\n' : *i;
  }
  text.erase(to, text.end());
}

std::string fault_of(std::string_view line) {
  if (line.size() > ini_line_bytes_max)
    return "the line is longer than " + std::to_string(ini_line_bytes_max)
           + " bytes";
  for (auto c : line) {
    if (c == '\0')
      return "the line holds zero bytes; save the file as UTF-8";
    if ((static_cast<unsigned char>(c) < 0x20 && c != '\t') || c == 0x7f)
      return "the line holds a control character";
  }
  return {};
}

} // namespace

result<std::string, config_error> plain_lines(std::string_view text) {
  if (text.size() > ini_bytes_max)
    return config_error{.text = "the file is longer than "
                                + std::to_string(ini_bytes_max) + " bytes"};
  auto out = as_utf8(text);
  unify_ends(out);
  if (out.ends_with('\x1a')) // Ctrl-Z, the end of a file in DOS
    out.pop_back();
  std::string_view left{out};
  for (int number = 1; !left.empty(); ++number) {
    auto line = left.substr(0, left.find('\n'));
    if (auto why = fault_of(line); !why.empty())
      return config_error{.line = number, .text = std::move(why)};
    left.remove_prefix(std::min(line.size() + 1, left.size()));
  }
  return out;
}

} // namespace jindou::configs
