// A clang plugin for tidy.py that limits the checks to our own declarations.
//
// clang-tidy runs its checks on everything that a file includes, but reports only findings in our
// code. As a result, it spends two thirds of its time on Boost, GoogleTest and the standard
// library. This plugin runs before the checks and selects the declarations that they visit, as
// clangd does for editors.
#include <clang/AST/ASTConsumer.h>
#include <clang/AST/ASTContext.h>
#include <clang/Basic/SourceManager.h>
#include <clang/Frontend/CompilerInstance.h>
#include <clang/Frontend/FrontendPluginRegistry.h>

#include <memory>
#include <string>
#include <vector>

namespace {

class OwnCode final : public clang::ASTConsumer {
 public:
  void HandleTranslationUnit(clang::ASTContext& context) override {
    const clang::SourceManager& sources = context.getSourceManager();
    std::vector<clang::Decl*> ours;
    // Skip the declarations in the precompiled header: none of them are ours.
    for (clang::Decl* const one : context.getTranslationUnitDecl()->noload_decls()) {
      if (!sources.isInSystemHeader(sources.getExpansionLoc(one->getLocation()))) {
        ours.push_back(one);
      }
    }
    context.setTraversalScope(ours);
  }
};

class OwnCodeAction final : public clang::PluginASTAction {
 protected:
  std::unique_ptr<clang::ASTConsumer> CreateASTConsumer(clang::CompilerInstance& /*compiler*/,
                                                        llvm::StringRef /*file*/) override {
    return std::make_unique<OwnCode>();
  }
  bool ParseArgs(const clang::CompilerInstance& /*compiler*/,
                 const std::vector<std::string>& /*arguments*/) override {
    return true;
  }
  ActionType getActionType() override { return AddBeforeMainAction; }
};

const clang::FrontendPluginRegistry::Add<OwnCodeAction> kOwnCode("own-code", "traverse our code");

}  // namespace
