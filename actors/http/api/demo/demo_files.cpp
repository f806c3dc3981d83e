#include "actors/http/api/demo/demo_files.hpp"

#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

namespace jindou::actors::http {

namespace {

/// About ten times the size of the largest script.
constexpr std::uintmax_t page_file_bytes_max = 4 << 20;

} // namespace

std::string_view page_content_type(std::string_view name) {
  if (name.ends_with(".html"))
    return "text/html; charset=utf-8";
  if (name.ends_with(".css"))
    return "text/css; charset=utf-8";
  if (name.ends_with(".js"))
    return "text/javascript; charset=utf-8";
  if (name.ends_with(".svg"))
    return "image/svg+xml";
  if (name.ends_with(".webmanifest"))
    return "application/manifest+json";
  return {};
}

std::optional<std::string> page_file_bytes(const std::string& file) {
  std::error_code failed;
  const auto size = std::filesystem::file_size(file, failed);
  if (failed || size > page_file_bytes_max)
    return {};
  std::string res(size, '\0');
  std::ifstream in{file, std::ios::binary};
  if (!in.read(res.data(), static_cast<std::streamsize>(size)))
    return {};
  return res;
}

demo_files::demo_files(const std::string& folder) {
  std::error_code failed;
  for (std::filesystem::directory_iterator i{folder, failed}, end;
       !failed && i != end && files_.size() < page_files_max;
       i.increment(failed)) {
    auto name = i->path().filename().string();
    auto type = page_content_type(name);
    if (auto bytes = type.empty() ? std::nullopt : page_file_bytes(i->path()))
      files_[name] = {*std::move(bytes), type};
  }
}

const demo_file* demo_files::find(std::string_view path,
                                  std::string_view root) const {
  if (!path.starts_with(root))
    return nullptr;
  path.remove_prefix(root.size());
  if (path.empty() || path == "/")
    path = "/index.html";
  if (path.front() != '/')
    return nullptr;
  auto found = files_.find(path.substr(1));
  return found == files_.end() ? nullptr : &found->second;
}

} // namespace jindou::actors::http
