#include "actors/http/api/client/public_files.hpp"

#include "actors/http/api/demo/demo_files.hpp"
#include "messages/wire/sha256.hpp"

#include <spdlog/fmt/fmt.h>

#include <cctype>
#include <filesystem>
#include <span>
#include <system_error>
#include <utility>

namespace jindou::actors::http {

namespace {

/// A browser keeps the script for 10 minutes, and then asks whether it has
/// changed. So an upgrade of the node reaches the pages soon.
constexpr std::string_view public_script_lines
  = "Cache-Control: public, max-age=600\r\n"
    "Access-Control-Allow-Origin: *\r\n"
    "Cross-Origin-Resource-Policy: cross-origin\r\n";

/// The policy of a page follows the options, so a browser must always ask.
constexpr std::string_view public_page_lines = "Cache-Control: no-cache\r\n";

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

public_file::public_file(std::string_view content_type, std::string plain,
                         std::string gzipped)
    : content_type_(content_type),
      plain_(std::move(plain)),
      gzipped_(std::move(gzipped)),
      tag_("\"") {
  const auto hash = wire::sha256(std::as_bytes(std::span{plain_}));
  for (const auto x : std::span{hash}.first(12))
    tag_ += fmt::format("{:02x}", std::to_integer<unsigned>(x));
  tag_ += '"';
}

http_answer public_file::respond(std::string_view encodings,
                                 std::string_view cached_tags) const {
  http_answer res{304, "", {}};
  res.header_lines
    = fmt::format("{}Vary: Accept-Encoding\r\nETag: W/{}\r\n",
                  is_page() ? public_page_lines : public_script_lines, tag_);
  if (cached_tags == "*" || cached_tags.find(tag_) != std::string_view::npos)
    return res;
  const auto compress = !gzipped_.empty() && accepts_gzip(encodings);
  res.status = 200;
  res.content_type = content_type_;
  res.body = compress ? gzipped_ : plain_;
  if (compress)
    res.header_lines += "Content-Encoding: gzip\r\n";
  return res;
}

public_files read_public_files(const std::filesystem::path& demo_folder) {
  public_files res;
  if (demo_folder.empty())
    return res;
  const auto folder = demo_folder / "client";
  std::error_code failed;
  for (std::filesystem::recursive_directory_iterator i{folder, failed}, end;
       !failed && i != end && res.size() < page_files_max;
       i.increment(failed)) {
    const auto name = i->path().string();
    const auto type = page_content_type(name);
    auto plain = type.empty() ? "" : page_file_bytes(name).value_or("");
    if (plain.empty())
      continue;
    public_file file{type, std::move(plain),
                     page_file_bytes(name + ".gz").value_or("")};
    auto path = i->path().lexically_relative(folder);
    if (file.is_page())
      path.replace_extension();
    res.emplace('/' + path.string(), std::move(file));
  }
  return res;
}

} // namespace jindou::actors::http
