#include "actors/http/api/client/element_script.hpp"

#include "messages/wire/sha256.hpp"

#include <spdlog/fmt/fmt.h>

#include <cctype>
#include <filesystem>
#include <fstream>
#include <span>
#include <system_error>
#include <utility>

namespace jindou::actors::http {

namespace {

/// About ten times the size of the script.
constexpr std::uintmax_t script_bytes_max = 4 << 20;

/// A browser keeps the script for 10 minutes, and then asks whether it has
/// changed. So an upgrade of the node reaches the pages soon.
constexpr std::string_view script_header_lines
  = "Cache-Control: public, max-age=600\r\n"
    "Vary: Accept-Encoding\r\n"
    "Access-Control-Allow-Origin: *\r\n"
    "Cross-Origin-Resource-Policy: cross-origin\r\n";

/// Returns "" if the file is missing, too large or unreadable.
std::string script_file_bytes(const std::string& file) {
  std::error_code failed;
  const auto size = std::filesystem::file_size(file, failed);
  if (failed || size > script_bytes_max)
    return {};
  std::string res(size, '\0');
  std::ifstream in{file, std::ios::binary};
  return in.read(res.data(), static_cast<std::streamsize>(size)) ? res : "";
}

/// True if the list names gzip, and does not give it the weight 0.
bool accepts_gzip(std::string_view encodings) {
  std::string list = ",";
  for (const unsigned char x : encodings)
    if (std::isspace(x) == 0)
      list += static_cast<char>(std::tolower(x));
  list += ',';
  constexpr std::string_view weighted = ",gzip;q=";
  const auto at = list.find(weighted);
  if (at == std::string::npos)
    return list.find(",gzip,") != std::string::npos;
  return list[list.find_first_not_of("0.", at + weighted.size())] != ',';
}

} // namespace

element_script::element_script(std::string plain, std::string gzipped)
    : plain_(std::move(plain)), gzipped_(std::move(gzipped)), tag_("\"") {
  const auto hash = wire::sha256(std::as_bytes(std::span{plain_}));
  for (const auto x : std::span{hash}.first(12))
    tag_ += fmt::format("{:02x}", std::to_integer<unsigned>(x));
  tag_ += '"';
}

std::optional<element_script> element_script::read(const std::string& folder) {
  const auto file = folder + std::string{path};
  auto plain = folder.empty() ? "" : script_file_bytes(file);
  if (plain.empty())
    return std::nullopt;
  return element_script{std::move(plain), script_file_bytes(file + ".gz")};
}

http_answer element_script::respond(std::string_view encodings,
                                    std::string_view cached_tags) const {
  http_answer res{304, "", {}};
  res.header_lines = fmt::format("{}ETag: W/{}\r\n", script_header_lines, tag_);
  if (cached_tags == "*" || cached_tags.find(tag_) != std::string_view::npos)
    return res;
  const auto compress = !gzipped_.empty() && accepts_gzip(encodings);
  res.status = 200;
  res.content_type = "text/javascript; charset=utf-8";
  res.body = compress ? gzipped_ : plain_;
  if (compress)
    res.header_lines += "Content-Encoding: gzip\r\n";
  return res;
}

} // namespace jindou::actors::http
