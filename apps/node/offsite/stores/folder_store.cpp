// The object store in a folder, with one file for each object.

#include "apps/node/offsite/stores/local_files.hpp"
#include "apps/node/offsite/stores/object_store.hpp"

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <unistd.h>
#include <utility>

namespace jindou::app::offsite {

namespace {

/// A kill can leave such a file. It is listed, so that it can be removed.
constexpr std::string_view object_draft_suffix = ".new";

result<void> write_new_durably(const std::string& path, std::string_view body) {
  auto file
    = storage::plain_file::open(path, storage::plain_file::mode::create);
  if (!file)
    return file.error();
  const auto done = file->write(as_bytes(body));
  return done ? file->sync() : done;
}

class folder_objects final : public object_store {
public:
  folder_objects(std::string path, std::uint64_t free_bytes_min)
      : root_(std::move(path)), free_bytes_min_(free_bytes_min) {
    if (!root_.ends_with('/'))
      root_ += '/';
  }

  result<void> put(const std::string& name, std::string body) override {
    const auto path = root_ + name;
    const auto folder = path.substr(0, path.rfind('/'));
    const auto draft = path + std::string{object_draft_suffix};
    auto done = check_space(body.size());
    if (done)
      done = storage::make_folder(folder);
    ::unlink(draft.c_str());
    if (done)
      done = write_new_durably(draft, body);
    if (done && std::rename(draft.c_str(), path.c_str()) != 0)
      done = storage::system_error(errno, "rename " + draft);
    if (done)
      done = storage::sync_folder(folder);
    ::unlink(draft.c_str());
    return done ? done : failure(fault::io, text_of(done.error()));
  }

  result<std::string> get(const std::string& name) override {
    if (auto there = check_root(); !there)
      return there.error();
    return read_whole_file(root_ + name, object_bytes_max);
  }

  result<void> list(const std::string& folder, const visitor& each) override {
    if (auto there = check_root(); !there)
      return there;
    std::error_code code;
    std::filesystem::recursive_directory_iterator i{root_ + folder, code};
    if (code == std::errc::no_such_file_or_directory)
      return {};
    for (; !code && i != end(i); i.increment(code)) {
      std::error_code no_file;
      if (const auto bytes = i->file_size(no_file); !no_file)
        each(i->path().native().substr(root_.size()), bytes);
    }
    if (code)
      return failure(fault::io,
                     "cannot read " + root_ + folder + ": " + code.message());
    return {};
  }

  result<void> remove(const std::string& name) override {
    const auto path = root_ + name;
    if (::unlink(path.c_str()) != 0 && errno != ENOENT)
      return storage::system_error(errno, "remove " + path);
    // These fail unless the folder is empty.
    for (auto x = std::filesystem::path{name}.parent_path();
         x.has_parent_path(); x = x.parent_path())
      ::rmdir((root_ + x.native()).c_str());
    return {};
  }

private:
  /// A disk that is not mounted must not look like an empty copy.
  result<void> check_root() const {
    if (std::error_code code; std::filesystem::is_directory(root_, code))
      return {};
    return failure(fault::io, "cannot find the folder " + root_
                                + ". Create it, or mount its disk");
  }

  result<void> check_space(std::uint64_t bytes) const {
    std::error_code unknown;
    const auto free = std::filesystem::space(root_, unknown).available;
    if (unknown || free >= free_bytes_min_ + bytes)
      return check_root();
    return failure(fault::full, "the disk of " + root_ + " has only "
                                  + std::to_string(free >> 20) + " MiB free");
  }

  /// It ends with a slash.
  std::string root_;
  std::uint64_t free_bytes_min_;
};

} // namespace

std::unique_ptr<object_store> folder_store(std::string path,
                                           std::uint64_t free_bytes_min) {
  return std::make_unique<folder_objects>(std::move(path), free_bytes_min);
}

} // namespace jindou::app::offsite
